import { closeSync, readSync } from 'node:fs';
import t from 'tap';
import { loadLibc } from '../../../lib/os/ffi/libc.js';
import { loadNative } from '../../../lib/os/ffi/native.js';
import { openSyslog } from '../../../lib/os/logging/syslog.js';

/**
 * Node has no sockets for datagrams within a host.
 * @returns its descriptor, which does not wait
 */
async function listenAt(path: string): Promise<number> {
  const bind = (await loadNative()).load('libc.so.6').func('int bind(int fd, const void *address, uint32_t size)');
  const fd = (await loadLibc()).socket(1, 0o4002, 0);
  const address = Buffer.from(`\u0001\0${path}`);
  bind(fd, address, address.length);
  return fd;
}

t.test('lines reach syslog, and a stalled reader does not block', async (t) => {
  // A name without a file
  const path = `\0metronome-syslog-${process.pid}`;
  const fd = await listenAt(`${path}\0`);
  t.teardown(() => closeSync(fd));
  const syslog = openSyslog('a-daemon', 'local1', path);
  syslog('warning', 'the first');
  await loadLibc();
  await new Promise((resolve) => setImmediate(resolve));
  for (let line = 0; line < 5000; line++) syslog('info', 'more');
  const read = Buffer.alloc(100);
  t.equal(read.toString('utf8', 0, readSync(fd, read)), `<140>a-daemon[${process.pid}]: the first`);
});
