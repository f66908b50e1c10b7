import { flag, list, maybe, object, text, type ValueOf } from '../../lib/shape/shape.js';
import type { Session } from '../session.js';
import type { Action } from './actions.js';
import { json } from './json.js';
import type { Script } from './model.js';

/** Receives the progress of a script run. */
export interface Progress {
  started(script: Script, nodes: readonly string[]): void;
  error(node: string, message: string): void;
  finished(action: Action, ok: boolean, output: string): void;
  /** Reports a command that a dry run skips. */
  command(nodes: string, text: string): void;
}

export function textProgress(session: Session): Progress {
  return {
    started({ shortdesc }, nodes) {
      if (shortdesc !== '') session.say('info', shortdesc);
      session.say('info', `Nodes: ${nodes.join(', ')}`);
    },
    error: (node, message) => session.say('error', `[${node}]: ${message}`),
    finished({ kind, shortdesc }, ok, output) {
      const what = shortdesc || kind;
      if (ok) session.say('info', what);
      else session.say('error', `${what} failed`);
      if (output !== '') session.console.out(`${output}\n`);
    },
    command: (nodes, text) => session.console.out(`** ${nodes} - ${text}\n`),
  };
}

/** A run of a script as data. */
export const SCRIPT_RUN = object({
  script: maybe(text('Script name; absent if it did not start')),
  nodes: maybe(list('node', text())),
  actions: list('action', object({ action: text(), ok: flag(), output: text() })),
  commands: list('command', object({ nodes: text(), command: text() }), 'Planned actions of a dry run'),
});
export type ScriptRun = ValueOf<typeof SCRIPT_RUN>;

/** Records the run for structured output. Errors are reported immediately. */
export function recordedProgress(session: Session): Progress & { readonly run: ScriptRun } {
  let about: Pick<ScriptRun, 'script' | 'nodes'> = {};
  const actions: ScriptRun['actions'][number][] = [];
  const commands: ScriptRun['commands'][number][] = [];
  return {
    started: ({ name }, nodes) => {
      about = { script: name, nodes };
    },
    error: (node, message) => session.say('error', `[${node}]: ${message}`),
    finished({ kind, shortdesc }, ok, output) {
      const action = shortdesc || kind;
      if (!ok) session.say('error', `${action} failed`);
      actions.push({ action, ok, output });
    },
    command: (nodes, command) => commands.push({ nodes, command }),
    get run() {
      return { ...about, actions, commands };
    },
  };
}

/** Writes one JSON line per action, followed by the node errors if the run failed. */
export function jsonProgress(write: (line: string) => void): Progress & { end(ok: boolean): void } {
  const errors: { host: string; error: string }[] = [];
  return {
    started() {},
    error: (host, error) => void errors.push({ host, error }),
    finished: ({ shortdesc }, ok, output) =>
      write(json({ rc: ok, shortdesc, ...(ok ? { output } : { error: output }) })),
    command() {},
    end(ok) {
      for (const error of ok ? [] : errors) write(json(error));
    },
  };
}
