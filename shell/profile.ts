import { Session } from 'node:inspector/promises';
import { onFile } from '../cib/result/error.js';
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
    onFile(file, () => writeDurably(file, JSON.stringify(profile)));
  }
}
