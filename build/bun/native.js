/**
 * `lib/os/ffi/native.ts` without koffi's JavaScript part. That part only finds the addon and wraps deprecated
 * calls, but it loads `node:util`, and searches `node_modules` from the working directory upwards, where any user
 * could put an addon.
 */
import { dirname } from 'node:path';
import { executablePath } from '../../lib/os/executable.js';

/** See `lib/os/ffi/native.ts`. */
const STACK_BYTES = 8 * 1024 * 1024;

let native;

/** @type {typeof import('../../lib/os/ffi/native.js').loadNative} */
export async function loadNative() {
  if (native) return native;
  const addon = { exports: {} };
  /** @param {string} libc */
  const open = (libc) => process.dlopen(addon, `${dirname(executablePath())}/koffi/${libc}_${process.arch}/koffi.node`);
  try {
    open('linux');
  } catch (error) {
    try {
      open('musl');
    } catch {
      throw error;
    }
  }
  native = addon.exports;
  native.config({ sync_stack_size: STACK_BYTES });
  return native;
}
