import { CibError } from '../../../cib/result/error.js';
import { anything, list } from '../../../lib/shape/shape.js';
import { json } from '../../cluster-scripts/json.js';
import { isRecord, type UserValues } from '../../cluster-scripts/model.js';
import { jsonProgress } from '../../cluster-scripts/progress.js';
import { runScript } from '../../cluster-scripts/run.js';
import type { Grammar } from '../../grammar/argument.js';
import { free } from '../../grammar/expectation.js';
import { splitAtDocument } from '../../grammar/verbatim.js';
import { command } from '../../level.js';
import type { Session } from '../../session.js';
import { catalogOf } from './catalog.js';
import { describe } from './describe.js';
import { scriptHostOf } from './run.js';
import { verifyScript } from './verify.js';

/**
 * Handles a request and writes JSON lines.
 * @returns whether it succeeded
 */
type RequestHandler = (parts: readonly unknown[], session: Session, write: (line: string) => void) => Promise<boolean>;

const REQUESTS: Readonly<Record<string, { readonly length: number; readonly answer: RequestHandler }>> = {
  list: {
    length: 1,
    async answer(_, session, write) {
      const catalog = await catalogOf(session);
      for (const name of catalog.names) {
        try {
          const { steps: __, ...description } = describe(await catalog.load(name));
          write(json(description));
        } catch (error) {
          if (!(error instanceof CibError)) throw error;
          write(json({ name, error: error.message }));
        }
      }
      return true;
    },
  },
  show: {
    length: 2,
    async answer([, name], session, write) {
      write(json(describe(await (await catalogOf(session)).load(String(name)))));
      return true;
    },
  },
  verify: {
    length: 3,
    async answer([, name, given], session, write) {
      const script = await (await catalogOf(session)).load(String(name));
      for (const { kind, shortdesc, longdesc, text, nodes, sudo } of await verifyScript(
        session,
        script,
        requireObject(given),
      )) {
        write(json({ name: kind, shortdesc, longdesc, text, nodes, sudo }));
      }
      return true;
    },
  },
  run: {
    length: 3,
    async answer([, name, given], session, write) {
      const script = await (await catalogOf(session)).load(String(name));
      const progress = jsonProgress(write);
      const ok = await runScript(script, requireObject(given), progress, await scriptHostOf(session));
      progress.end(ok);
      return ok;
    },
  },
};

const requireObject = (given: unknown): UserValues => {
  if (!isRecord(given)) throw new CibError('EINVAL', 'parameters have to be an object');
  return given;
};

const REQUEST: Grammar<string> = {
  usage: '<json>',
  read(reader) {
    reader.expect(free('<json>'));
    if (reader.next === undefined) return reader.fail('Expected <json>');
    return reader
      .rest()
      .map(({ text }) => text)
      .join(' ');
  },
};

export const JSON_COMMAND = command({
  name: 'json',
  summary: 'Run a JSON API request',
  help:
    'A request is a JSON array; the response is one JSON object per line. Requests: ["list"], ["show", <name>], ' +
    '["verify", <name>, {<values>}], ["run", <name>, {<values>}].',
  examples: [`json '["list"]'`, `json '["verify", "virtual-ip", {"id": "vip", "ip": "10.0.0.1"}]'`],
  raw: true,
  split: splitAtDocument,
  effect: 'operates',
  grammar: REQUEST,
  async run(request, session) {
    const lines: string[] = [];
    try {
      const parts = parseRequest(request);
      const [name] = parts;
      const found = Object.hasOwn(REQUESTS, String(name)) && REQUESTS[String(name)];
      if (!found) throw new CibError('EINVAL', `Unknown command: ${name}`);
      if (parts.length < found.length) {
        throw new CibError('EINVAL', `Incorrect number of arguments: ${parts.length} (expected ${found.length})`);
      }
      const ok = await found.answer(parts, session, (line) => lines.push(line));
      return { value: toOutput(lines, session), failed: !ok };
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      lines.push(json({ error: [error.message, ...error.details].join('\n') }));
      return { value: toOutput(lines, session), failed: true };
    }
  },
  output: list('answer', anything('Format depends on the request')),
});

/** Structured output embeds the parsed values instead of the lines. */
const toOutput = (lines: readonly string[], { answer }: Session): readonly unknown[] =>
  answer ? lines.map((line) => JSON.parse(line)) : lines;

function parseRequest(request: string): readonly unknown[] {
  try {
    const parts: unknown = JSON.parse(request);
    if (Array.isArray(parts) && parts.length > 0) return parts;
  } catch {
    // Reported below, like any other invalid request.
  }
  throw new CibError('EINVAL', 'Failed to decode valid JSON command');
}
