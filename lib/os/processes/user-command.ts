import type { Environment } from '../environment.js';

/** `EDITOR` comes first, since crmsh, pcs and Pacemaker read only that, and scripts set it. */
export const EDITOR_VARIABLES = ['EDITOR', 'VISUAL'];

export const editorOf = (env: Environment): string | undefined =>
  EDITOR_VARIABLES.map((name) => env[name]).find(Boolean);

/**
 * The program and arguments that run a shell command from the user's settings, such as an editor or a pager.
 * @param args appended as they are, without expansion
 */
export const userCommand = (command: string, ...args: readonly string[]): [program: string, args: string[]] => [
  '/bin/sh',
  // Ctrl-C belongs to the program. Without the trap, the shell would exit while the program still has the terminal.
  ['-c', `trap : INT QUIT; ${command.trim()}${args.length > 0 ? ' "$@"' : ''}`, 'sh', ...args],
];
