import { ignoreCibError } from '../../cib/result/error.js';
import { encodeFrame, FRAME } from '../ipc/frame.js';
import { type DaemonName, type LocationEnvironment, socketPaths } from '../ipc/location.js';
import { connectToDaemon } from './listener.js';

/** Resolves when a daemon has accepted and read a ping, or at once if it does not listen. Blocks while it hangs. */
export async function ping(name: DaemonName, env: LocationEnvironment): Promise<void> {
  const { stream } = (await connectToDaemon(socketPaths(name, env)).catch(ignoreCibError)) ?? {};
  if (!stream) return;
  await new Promise<void>((closed) => {
    stream.listen(() => {}, closed);
    stream.write(encodeFrame(FRAME.ping, 0, ''));
  });
}
