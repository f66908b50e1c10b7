import { AsyncLocalStorage } from 'node:async_hooks';
import { CibError } from '../cib/result/error.js';
import { onUnstoredChange } from '../lib/clients/cib/unstored.js';

const current = new AsyncLocalStorage<string[]>();

function collect(message: string): boolean {
  current.getStore()?.push(message);
  return current.getStore() !== undefined;
}

/**
 * Lets an action take all its steps, although its writes are not safely stored.
 * @throws CibError `cib_save` afterwards, in that case
 */
export async function failingAfterUnstored<T>(action: () => Promise<T>): Promise<T> {
  onUnstoredChange(collect);
  const messages: string[] = [];
  const result = await current.run(messages, action);
  if (messages[0] !== undefined) throw new CibError('cib_save', messages[0]);
  return result;
}
