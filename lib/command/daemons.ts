import { CibError, ignoreCibError } from '../../cib/result/error.js';
import type { Attributes } from '../clients/attributes/attributes.js';
import type { ClientEnvironment } from '../clients/cib/client.js';
import type { ControllerClient } from '../clients/controller/controller.js';
import type { Fencer } from '../clients/fencer/fencer.js';
import { withClient } from '../clients/with-client.js';

/** Connections to the local daemons. Each method throws CibError `ENOTCONN` if its daemon is not running. */
export interface Daemons {
  attributes(): Promise<Attributes>;
  controller(): Promise<ControllerClient>;
  /**
   * @param tag follows the program's name in the log and the fencing history
   * @param isForced lifts the refusals of `guardedFencer`
   */
  fencer(tag?: string, isForced?: boolean): Promise<Fencer>;
}

/** Client modules are loaded lazily. */
export const localDaemons = (env: ClientEnvironment, program: string): Daemons => ({
  attributes: async () => (await import('../clients/attributes/live.js')).connectAttributes(env, program),
  controller: async () => (await import('../clients/controller/controller.js')).connectController(env, program),
  async fencer(tag, isForced) {
    const { connectFencer } = await import('../clients/fencer/live.js');
    const { reportingRaces } = await import('../clients/fencer/race-notice.js');
    const fencer = reportingRaces(await connectFencer(env, tag ? `${program}.${tag}` : program));
    return isForced ? fencer : (await import('./fencer-guard.js')).guardedFencer(fencer, env, program);
  },
});

/** The local node's name, which corosync.conf may set apart from the host name. Undefined without a controller. */
export async function controllerNodeName(daemons: Daemons): Promise<string | undefined> {
  return (await withClient(daemons.controller(), (controller) => controller.nodes()).catch(ignoreCibError))?.self.name;
}

export async function refuseOutside(): Promise<never> {
  throw new CibError('ENOTSUP', 'a dry run cannot act on daemons or hosts');
}

/** The daemons of a dry run. */
export const NO_DAEMONS: Daemons = { attributes: refuseOutside, controller: refuseOutside, fencer: refuseOutside };
