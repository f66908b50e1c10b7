import { Session } from 'node:inspector/promises';
import { fromFileError } from '../cib/result/error.js';
import { writeDurably } from '../lib/os/fs/write.js';

/**
 * Run a task under the CPU profiler.
 * @param file receives the profile, in the format of Chrome's developer tools
 * @throws CibError if it cannot be written
 */
export async function profiled<T>(file: string, task: () => Promise<T>): Promise<T> {
  const inspector = new Session();
  inspector.connect();
  await inspector.post('Profiler.enable');
  await inspector.post('Profiler.start');
  try {
    return await task();
  } finally {
    const { profile } = await inspector.post('Profiler.stop');
    inspector.disconnect();
    write(file, JSON.stringify(profile));
  }
}

function write(file: string, text: string): void {
  try {
    writeDurably(file, text);
  } catch (error) {
    throw fromFileError(error, file);
  }
}
