/** The statements of several files, each with the object that it defines, even if it does not parse. */
import { addTo } from '../../cib/order/lists.js';
import { CibError, errorsIn } from '../../cib/result/error.js';
import { idOf, isOptions, NODE, type ObjectKind, objectsOf, type PlacedDraft } from '../../lib/editing/objects.js';
import { expanded, type Variables } from '../grammar/variables.js';
import { scanWords } from '../grammar/words.js';
import { draftsOfXml } from '../levels/configure/statements.js';
import type { ParseContext } from '../syntax/kind.js';
import { syntaxOfWord } from '../syntax/kinds.js';
import { parseStatements, type Statement, splitStatements } from '../syntax/read.js';

export interface Source {
  readonly file: string;
  readonly text: string;
  /** The values for `${NAME}`. Without them, that is ordinary text. */
  readonly variables?: Variables | undefined;
}

export interface Entry {
  readonly file: string;
  readonly line: number;
  /** Absent for an object in an XML file. */
  readonly statement?: Statement;
  /** Undefined for `monitor`, and for a statement whose keyword is unknown. */
  readonly kind: ObjectKind | undefined;
  /** The id of its object, and then those of the members that are nested in its XML. */
  readonly ids: readonly string[];
  /** It has a syntax error. */
  readonly isBroken: boolean;
}

export const isXml = ({ text }: Source): boolean => /^\s*</.test(text);

export const isMonitor = ({ statement }: Entry): boolean => /^monitor\s/i.test(statement?.line.text ?? '');

export class Entries {
  /** In the order of the files and their lines. */
  readonly all: Entry[] = [];
  readonly errors: CibError[] = [];
  /** One for each valid statement, other than a monitor. An update consumes them. */
  readonly drafts: PlacedDraft[] = [];
  private readonly byFile = new Map<string, Entry[]>();
  private readonly byId = new Map<string, Entry[]>();

  constructor(sources: readonly Source[], context: ParseContext) {
    const statements = sources.flatMap((source) => (isXml(source) ? [] : this.attempt(() => splitStatements(source))));
    const { drafts, errors } = parseStatements(statements, context);
    const objects = sources
      .filter(isXml)
      .flatMap(({ text, file, variables }) => this.attempt(() => draftsOfXml(text, file, variables)));
    const byLine = new Map(drafts.map((draft) => [`${draft.line} ${draft.file}`, draft]));
    const failed = new Set(errors.map(({ place }) => `${place.line} ${place.file}`));
    for (const statement of statements) {
      const { file = '', line: logical } = statement;
      const { line } = logical.place(0);
      const draft = byLine.get(`${line} ${file}`);
      const head = draft ? headOf(draft) : guessHead(statement);
      const isBroken = !draft && linesOf(statement).some((each) => failed.has(`${each} ${file}`));
      this.add({ file, line, statement, ...head, isBroken });
    }
    for (const draft of objects.toSorted((a, b) => a.line - b.line))
      this.add({ file: draft.file ?? '', line: draft.line, ...headOf(draft), isBroken: false });
    for (const draft of [...objects, ...drafts]) this.drafts.push(draft);
    for (const error of errors) this.errors.push(error);
  }

  /** The last entry that starts at or before a line. */
  at(file: string | undefined, line: number): Entry | undefined {
    const entries = this.in(file ?? '');
    let low = 0;
    let high = entries.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((entries[middle] as Entry).line <= line) low = middle + 1;
      else high = middle;
    }
    return entries[low - 1];
  }

  in(file: string): readonly Entry[] {
    return this.byFile.get(file) ?? [];
  }

  /** An option set can have several statements, and a primitive can have `monitor` statements. */
  of(id: string): readonly Entry[] {
    return this.byId.get(id) ?? [];
  }

  private add(entry: Entry): void {
    this.all.push(entry);
    addTo(this.byFile, entry.file, entry);
    for (const id of entry.ids) addTo(this.byId, id, entry);
  }

  private attempt<T>(read: () => T[]): T[] {
    try {
      return read();
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      this.errors.push(...errorsIn(error));
      return [];
    }
  }
}

/** The numbers of the lines that a statement spans. */
export function linesOf({ line }: Statement): number[] {
  const first = line.place(0).line;
  const last = line.place(line.text.length).line;
  return Array.from({ length: last - first + 1 }, (_, at) => first + at);
}

type Head = Pick<Entry, 'kind' | 'ids'>;

function headOf({ kind, element }: PlacedDraft): Head {
  const others = kind === NODE ? [element.get('uname') ?? ''] : objectsOf(element).map(({ id }) => id);
  return { kind, ids: [...new Set([idOf(kind, element), ...others])] };
}

/** The id is the second word of most statements. */
export function guessHead({ line: { text }, variables }: Statement): Head {
  const [keyword = '', second = ''] = scanWords(text).map((word) => expanded(word.text, variables));
  const kind = syntaxOfWord(keyword.toLowerCase())?.kind;
  if (keyword.toLowerCase() === 'xml')
    return { kind, ids: /\bid=["']([^"']+)/.exec(expanded(text, variables))?.slice(1) ?? [] };
  const isUnnamed = kind?.defaultId !== undefined && !(isOptions(kind) && /^\$id=|:$/.test(second));
  const id = isUnnamed ? kind.defaultId : /^(?:\$?id=)?([^\s:]*)/.exec(second)?.[1];
  return { kind, ids: id ? [id] : [] };
}
