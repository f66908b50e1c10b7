/**
 * Lets the test runner learn which commands have succeeded. Only code in the same process can listen, and the product
 * never does: it runs under sudo, so no environment variable may make it write a file.
 */

/**
 * @param path the program, then the names that select the command
 * @param given the long names of the options; for a command of the crm shell, its arguments
 */
type Listener = (path: readonly string[], given: readonly string[]) => void;

let listener: Listener | undefined;

export function onSuccess(listen: Listener): void {
  listener = listen;
}

export const reportSuccess: Listener = (path, given) => listener?.(path, given);
