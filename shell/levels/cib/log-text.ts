/** The text output of `cib log`. */

import { firstOf } from '../../../cib/order/lists.js';
import type { Session } from '../../session.js';
import { table } from '../../terminal/table.js';
import type { LoggedChange, LoggedObject } from './log.js';

const MARKS = { create: '+', update: '~', delete: '-' } as const;

/** The maximum number of objects listed by name. */
const MAX_LISTED_OBJECTS = 8;

const objectText = ({ change, id, name = id, renamedFrom }: LoggedObject): string =>
  `${MARKS[change]}${renamedFrom === undefined ? '' : `${renamedFrom}->`}${name}`;

const firstColumns = ({ revision, time, node, user, client, command }: LoggedChange): string[] => [
  revision,
  time.slice(0, 19).replace('T', ' '),
  node ?? '',
  user,
  command ?? client,
];

const schemaText = ({ schema }: LoggedChange): string => (schema === undefined ? '' : `(schema ${schema})`);
const shadowText = ({ shadow }: LoggedChange): string => (shadow === undefined ? '' : `(shadow copy ${shadow})`);
const sudoText = ({ unverifiedSudoUser: name }: LoggedChange): string => (name ? `(sudo by ${name}, unverified)` : '');
const commentText = ({ comment }: LoggedChange): string => (comment === undefined ? '' : `# ${comment}`);

/** Piped output has one line per change. On a terminal, the comment, objects and diff go below the change's row. */
export function logText(changes: readonly LoggedChange[], { isOnTerminal, console }: Session): string {
  const rows = table(['REVISION', 'TIME (UTC)', 'NODE', 'USER', 'COMMAND'], changes.map(firstColumns)).split('\n');
  const headings = rows.splice(0, rows.length - 1 - changes.length);
  const { ok, error } = console.paint.state;
  const lines = changes.flatMap((change, at) => {
    const objects = firstOf(change.objects?.map(objectText) ?? [], MAX_LISTED_OBJECTS, ' ');
    const summary = [objects || schemaText(change), shadowText(change), sudoText(change)].filter(Boolean).join('  ');
    if (!isOnTerminal) return [rows[at], summary, commentText(change)].filter(Boolean).join('  ');
    const diff = (change.lines ?? []).map((line) => (line.startsWith('+') ? ok(line) : error(line)));
    return [
      rows[at],
      ...[change.gap && '(gap in the history)', commentText(change), summary, ...diff]
        .filter(Boolean)
        .map((line) => `    ${line}`),
    ];
  });
  return [...headings, ...lines].map((line) => `${line}\n`).join('');
}
