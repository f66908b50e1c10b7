import { ignoreCibError } from '../../cib/result/error.js';
import { encodeFrame, FRAME } from '../ipc/frame.js';
import { type DaemonName, type LocationEnvironment, socketPaths } from '../ipc/location.js';
import { connectToDaemon } from './listener.js';

/**
 * Waits until a daemon has accepted and read a ping, so it blocks while that hangs.
 * @returns whether it listens
 */
export async function ping(name: DaemonName, env: LocationEnvironment): Promise<boolean> {
  const { stream } = (await connectToDaemon(socketPaths(name, env)).catch(ignoreCibError)) ?? {};
  if (!stream) return false;
  await new Promise<void>((closed) => {
    stream.listen(() => {}, closed);
    stream.write(encodeFrame(FRAME.ping, 0, ''));
  });
  return true;
}
