/** Status data from daemons other than the CIB manager. The status is shown even if they are down or hang. */
import { ignoreCibError } from '../../cib/result/error.js';
import { connectLauncher, type LauncherState } from '../../lib/clients/launcher/launcher.js';
import type { Context } from '../../lib/command/context.js';
import { requestWithTimeout } from '../../lib/command/daemon-request.js';
import type { Section, View } from '../../lib/status/view.js';

const REPLY_TIMEOUT_MS = 5000;

export async function launcherState({ env, program }: Context): Promise<LauncherState | undefined> {
  const reply = requestWithTimeout(REPLY_TIMEOUT_MS, connectLauncher(env, program), (client) => client.status());
  return (await reply.catch(ignoreCibError))?.state;
}

export async function liveFacts(
  sections: ReadonlySet<Section>,
  context: Context,
): Promise<Pick<View, 'fencing' | 'localNode' | 'stackState'>> {
  const showsSummary = sections.has('stack') || sections.has('times');
  const showsFencing = [...sections].some((section) => section.startsWith('fencing'));
  const nodes = () => requestWithTimeout(REPLY_TIMEOUT_MS, context.controller(), (client) => client.nodes());
  const history = () => requestWithTimeout(REPLY_TIMEOUT_MS, context.fencer(), (client) => client.history());
  const [state, known, fencing] = await Promise.all([
    showsSummary ? launcherState(context) : undefined,
    showsSummary ? nodes().catch(ignoreCibError) : undefined,
    showsFencing ? history().catch(ignoreCibError) : undefined,
  ]);
  // A remote node has no cluster node id.
  return { fencing, localNode: known?.self.name, stackState: known?.self.id === 0 ? 'remote' : state };
}
