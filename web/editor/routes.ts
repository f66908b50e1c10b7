/** The routes of the Configuration view. */
import { remembered } from '../attempts.js';
import { isChoices } from '../change/request.js';
import { failure, json } from '../reply.js';
import { jsonBodyOf, queryRoute, type Route, type RouteContext, respond } from '../route.js';
import type { Author, Editors } from './editors.js';
import type { EditedText } from './messages.js';

let loaded: Promise<Editors> | undefined;

/** The shell's code is loaded only once someone opens the editor. */
const editors = (): Promise<Editors> => (loaded ??= import('./editors.js').then(({ Editors }) => new Editors()));

const authorOf = (client: Author['client'], { as, may, clock }: RouteContext): Author => ({
  client,
  user: as,
  mayGrant: may('grant'),
  clock,
});

const isIndex = (value: unknown): boolean => Number.isInteger(value) && (value as number) >= 0;

function isEditedText(body: Partial<Record<keyof EditedText, unknown>>): body is EditedText {
  const { version, text, id = '', choices = {}, position = START } = body;
  const { line, character } = Object(position) as Readonly<Record<string, unknown>>;
  return (
    [version, text, id].every((each) => typeof each === 'string') &&
    [line, character].every(isIndex) &&
    isChoices(choices)
  );
}

const START = { line: 0, character: 0 };

/** @param printsData the answer comes from the masked configuration and from the user's own text */
const textRoute = (
  use: (editors: Editors, author: Author, edited: EditedText) => Promise<unknown>,
  { printsData = true } = {},
): Route => ({
  method: 'POST',
  async run(context) {
    const body = await jsonBodyOf(context.exchange);
    if (!isEditedText(body)) return failure(400, 'Invalid text.');
    const all = await editors();
    return respond(context, 'web page', (client) => use(all, authorOf(client, context), body), { printsData });
  },
});

export const EDITOR_ROUTES: Readonly<Record<string, Route>> = {
  text: queryRoute(
    async (client, query, context) => (await editors()).open(authorOf(client, context), query.get('id') ?? undefined),
    { printsData: true },
  ),
  /** Those of the text as it was opened, which needs no permission to write. */
  text_marks: queryRoute(
    async (client, query, context) => {
      const opened = { version: query.get('version') ?? '', id: query.get('id') ?? undefined };
      return (await editors()).marksOf(authorOf(client, context), opened);
    },
    { printsData: true },
  ),
  text_statements: { method: 'GET', run: async () => json((await import('./language.js')).STATEMENTS) },
  text_check: textRoute((all, author, edited) => all.marksOf(author, edited)),
  text_complete: textRoute(async (all, author, edited) =>
    (await all.languageOf(author, edited)).suggestionsAt(edited.text, edited.position ?? START),
  ),
  text_help: textRoute(async (all, author, edited) => ({
    help: await (await all.languageOf(author, edited)).helpAt(edited.text, edited.position ?? START),
  })),
  text_save: remembered(textRoute((all, author, edited) => all.save(author, edited), { printsData: false })),
};
