/** Lets a test run a front end in its own process, against daemons that have no sockets. */
import type { DaemonName } from '../ipc/location.js';
import type { LiveClient } from './cib/client.js';
import type { Connection } from './connection.js';

export interface InProcessDaemons {
  /** @param command the command line, for the journal */
  openCib(program: string, command: string | undefined): Promise<LiveClient>;
  connect(name: DaemonName, program: string): Promise<Connection>;
}

/** `find` is asked for each new connection. The product never sets it. */
export const inProcessDaemons: { find?: () => InProcessDaemons | undefined } = {};
