/** Reads the terminal sessions that the README and the manual show. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { repository } from './repository.js';

export const CHECKOUT = repository(import.meta.dirname);

export interface Example {
  /** `$` in a lab, `#` for root on a real host, or the prompt of the crm shell. */
  readonly prompt: string;
  readonly command: string;
  /** A line `...` stands for any lines, and ` ...` for the rest of one. */
  readonly output: string;
}

/** A root prompt, unlike the heading of an XPath match, is not followed by a path. */
const PROMPT = /^(?:\[[^\]\n]+\] )?(\$|#(?! \/)|crm\(\S+#) (.*<<'END'\n(?:.*\n)*?END|(?:.*\\\n)*.*)\n/gm;

const MOVE_PRIMARY = 'crm_resource --resource databases --promoted';
/**
 * A script for a lab with `examples/lab.crm`. The first instance that sets its score is promoted, and the pages
 * show the case that this is node1's.
 */
export const PROMOTE_ON_NODE1 = `[ "$(crm_resource --locate --quiet --resource website)" = node1 ] ||
  { ${MOVE_PRIMARY} --move --node node1; crm_resource --wait; ${MOVE_PRIMARY} --clear; crm_resource --wait; }`;

export const readPage = (path: string): string => readFileSync(join(CHECKOUT, path), 'utf8');

export function examplesOf(path: string): Example[] {
  return [...readPage(path).matchAll(/^```.*?\n(.*?)^```/gms)].flatMap(([, block = '']) =>
    [...block.matchAll(PROMPT)].map(({ 0: line, 1: prompt = '', 2: command = '', index }, at, all) => ({
      prompt,
      command: command.replaceAll('\\\n', ''),
      output: block.slice(index + line.length, all[at + 1]?.index),
    })),
  );
}

/** Masks what differs between runs, and drops the exit status that `lab sh` reports. */
export const stable = (text: string): string =>
  text
    .replace(/\d+\.\d+\.\d+/g, 'REVISION')
    .replace(/\(\S+ by (.*) on [\d :-]+([,)])/g, '(USER by $1 on TIME$2')
    .replace(/^ERROR: lab: .*\n/m, '')
    .replace(/ (on|Started) node\d/g, ' $1 NODE');

/** Matches the masked form of the output that an example shows. */
export function outputPattern({ output }: Example, mask = stable): RegExp {
  const parts = mask(output).split(/^\.\.\.\n/m);
  const literal = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
  return new RegExp(
    `^${parts
      .map((part) =>
        part
          .split(/ \.\.\.$/m)
          .map(literal)
          .join(' .*'),
      )
      .join('(?:.*\n)*')}$`,
  );
}
