import type { Test } from 'tap';

/** Makes `directory` the working directory until the test ends. */
export function workIn(t: Test, directory: string): void {
  const previous = process.cwd();
  process.chdir(directory);
  t.teardown(() => process.chdir(previous));
}
