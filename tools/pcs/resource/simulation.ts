import type { Element } from '../../../cib/xml/element.js';
import { serialize } from '../../../cib/xml/serialize.js';
import { withStatus } from '../../../lib/editing/impact.js';
import type { PcsContext } from '../cli/context.js';
import { Refused } from '../cli/errors.js';
import { runTool } from '../system/tool.js';

/** The output of the cluster's crm_simulate for another configuration, with the current status. */
export async function simulation(context: PcsContext, changed: Element): Promise<string> {
  const client = await context.cib();
  const cib = withStatus(changed, (await client.call({ operation: 'query', section: 'status' })).output);
  const installed = await client.installedScheduler?.();
  if (installed) return (await installed.simulate(cib, ['--simulate'])).trimEnd();
  const ran = await runTool(context, 'crm_simulate', ['--simulate', '--xml-pipe'], serialize(cib));
  if (ran.status !== 0) throw new Refused(`Unable to simulate changes in CIB: ${ran.errorOutput.trim()}`);
  return ran.output.trimEnd();
}
