import { CibError } from '../../cib/result/error.js';
import { encodeFrame, FRAME } from '../ipc/frame.js';
import { type DaemonName, type LocationEnvironment, socketPaths } from '../ipc/location.js';
import { connectToDaemon } from './listener.js';

/** Settles unless a daemon hangs: when it has taken a client and read from it, or at once if it does not listen. */
export async function ping(name: DaemonName, env: LocationEnvironment): Promise<void> {
  try {
    const { stream } = await connectToDaemon(socketPaths(name, env));
    await new Promise<void>((closed) => {
      stream.listen(() => {}, closed);
      stream.write(encodeFrame(FRAME.ping, 0, ''));
    });
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
  }
}
