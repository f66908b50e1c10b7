import type koffi from 'koffi';

export type Native = typeof koffi;

/**
 * Bytes of stack for native calls. Corosync's libraries put a megabyte on it for each dispatch, and
 * one may be made in the callback of another.
 */
const STACK = 8 * 1024 * 1024;
let isReady = false;

/**
 * The way to the system's own libraries. Only daemons load it: it would double the time that a
 * command takes to start. The executable is built with `build/bun/native.js` instead of this file.
 */
export async function loadNative(): Promise<Native> {
  const { default: native } = await import('koffi');
  if (!isReady) native.config({ sync_stack_size: STACK });
  isReady = true;
  return native;
}
