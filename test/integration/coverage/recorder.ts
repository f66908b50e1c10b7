/** Preloaded into every Node.js process of a test run: logs the commands that succeed, one JSON line each. */
import { appendFileSync } from 'node:fs';
import { onSuccess } from '../../../lib/command/success.js';

export type Success = readonly [path: readonly string[], given: readonly string[]];

/** An option without its value, or a word that may be a keyword. */
const OPTION = /^--?[\w-]+|^[a-z][\w-]*$/i;

export function record(log: string): void {
  const logged = new Set<string>();
  onSuccess((path, given) => {
    const success: Success = [path, given.flatMap((word) => OPTION.exec(word) ?? [])];
    const line = `${JSON.stringify(success)}\n`;
    if (logged.has(line)) return;
    logged.add(line);
    try {
      appendFileSync(log, line);
    } catch {
      // A test has dropped this process's privileges, or limited its file size.
    }
  });
}
