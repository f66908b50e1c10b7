import { join } from 'node:path';

/** The directory of the library's bundle. Defined by `build/bun/library.js`. */
declare const LIBRARY_DIRECTORY: string | undefined;

/** Our executable, or the interpreter of `main.js`. In the library, `process.execPath` belongs to the user's program. */
export const executablePath = (): string =>
  typeof LIBRARY_DIRECTORY === 'undefined' ? process.execPath : join(LIBRARY_DIRECTORY, '..', 'metronome');

/** No fault of a configuration or an agent, so it is no CibError, which a check would turn into a finding. */
export class MissingAddon extends Error {}

/**
 * The library starts programs through a native addon beside it, which a bundler leaves behind.
 * @throws MissingAddon
 */
export async function requireAddonOfLibrary(): Promise<void> {
  if (typeof LIBRARY_DIRECTORY === 'undefined') return;
  const { loadNative } = await import('./ffi/native.js');
  await loadNative().catch(({ message }: Error) => {
    const advice = 'if the program is bundled, mark metronome as external';
    throw new MissingAddon(`cannot load the native addon that runs agents (${message}); ${advice}`);
  });
}
