import type koffi from 'koffi';

export type Native = typeof koffi;

/** The stack size for native calls. Each dispatch in Corosync's libraries uses a megabyte, and dispatches can nest. */
const STACK_BYTES = 8 * 1024 * 1024;
let isReady = false;

/**
 * Loads the FFI library. Only daemons do so, because it would double a command's start-up time. The executable uses
 * `build/bun/native.js` instead of this file.
 */
export async function loadNative(): Promise<Native> {
  const { default: native } = await import('koffi');
  if (!isReady) native.config({ sync_stack_size: STACK_BYTES });
  isReady = true;
  return native;
}
