import type { Attributes } from '../../daemon/clients/attributes/attributes.js';
import type { ClientEnvironment } from '../../daemon/clients/cib/client.js';
import type { ControllerClient } from '../../daemon/clients/controller/controller.js';
import type { Fencer } from '../../daemon/clients/fencer/fencer.js';

/** The daemons of this host, for tools. @throws CibError `ENOTCONN` if one does not run */
export interface Daemons {
  attributes(): Promise<Attributes>;
  controller(): Promise<ControllerClient>;
  /** @param tag follows the program's name in the log and the fencing history */
  fencer(tag?: string): Promise<Fencer>;
}

/** Each loads its client only when it is asked for. */
export const localDaemons = (env: ClientEnvironment, program: string): Daemons => ({
  attributes: async () => (await import('../../daemon/clients/attributes/live.js')).connectAttributes(env, program),
  controller: async () =>
    (await import('../../daemon/clients/controller/controller.js')).connectController(env, program),
  fencer: async (tag) =>
    (await import('../../daemon/clients/fencer/live.js')).connectFencer(env, tag ? `${program}.${tag}` : program),
});
