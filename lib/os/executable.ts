import { join } from 'node:path';

/** The directory of the library's bundle. Defined by `build/bun/library.js`. */
declare const LIBRARY_DIRECTORY: string | undefined;

/** Our executable, or the interpreter of `main.js`. In the library, `process.execPath` belongs to the user's program. */
export const executablePath = (): string =>
  typeof LIBRARY_DIRECTORY === 'undefined' ? process.execPath : join(LIBRARY_DIRECTORY, '..', 'metronome');
