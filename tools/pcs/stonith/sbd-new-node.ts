import { devicesOf, settingOf, withSettings } from '../../../daemon/clients/sbd/sysconfig.js';
import type { PcsContext } from '../cli/context.js';
import { pair } from '../cli/words.js';
import { askHosts, demand } from '../hosts/client.js';
import { checkWanted, problemsOf, type SbdCheck, WATCHDOG, wantedIn } from './sbd-cluster.js';

/** SBD for a node that joins the cluster: the other nodes count on it to self-fence. */

/** `watchdog=PATH` or `device=PATH` */
export const isSbdWord = (word: string): boolean =>
  word.includes('=') && ['watchdog', 'device'].includes(pair(word)[0]);

/** The settings of the first member that answers; undefined if it does not use SBD. */
async function clusterSettings(context: PcsContext, members: readonly string[]): Promise<string | undefined> {
  for (const member of members) {
    const reply = (await askHosts(context, [member], 'check_sbd')).get(member);
    if (reply?.kind !== 'answered' || reply.status !== 200) continue;
    if (!(JSON.parse(reply.body) as SbdCheck).sbd.enabled) return undefined;
    const settings = (await demand(context, [member], 'get_sbd_config')).get(member);
    context.reports.check();
    return settings;
  }
  return undefined;
}

/**
 * Checks that a new node can run SBD as the members do. Changes nothing.
 * @returns the node's settings; undefined if the cluster does not use SBD
 * @throws Refused
 */
export async function planSbd(
  context: PcsContext,
  members: readonly string[],
  name: string,
  words: readonly string[],
): Promise<string | undefined> {
  const { reports } = context;
  const wanted = wantedIn(words);
  checkWanted(context, [name], wanted);
  const [watchdog = WATCHDOG] = wanted.watchdogs.all;
  const devices = wanted.devices.all;
  const text = await clusterSettings(context, members);
  if (text === undefined) {
    if (words.length > 0)
      reports.error(`Cannot set a watchdog or device for node '${name}': the cluster does not use SBD`);
    reports.check();
    return undefined;
  }
  const usesDisks = devicesOf({ text }).length > 0;
  if (usesDisks && devices.length === 0) reports.error(`No SBD device specified for node '${name}'`);
  if (!usesDisks && devices.length > 0)
    reports.error(`Cannot set a device for node '${name}': the cluster uses diskless SBD`);
  const form = {
    watchdog: context.has('no-watchdog-validation') ? '' : watchdog,
    device_list: JSON.stringify(devices),
  };
  for (const body of (await demand(context, [name], 'check_sbd', form)).values())
    for (const problem of problemsOf(name, JSON.parse(body) as SbdCheck)) reports.error(problem);
  reports.check();
  // The member's own name must not be copied with its options
  const options = (settingOf({ text }, 'SBD_OPTS') ?? '').replace(/(?:^|\s)-n\s*\S+/, '');
  return withSettings(text, {
    SBD_OPTS: `${options} -n ${name}`.trim(),
    SBD_WATCHDOG_DEV: watchdog,
    SBD_DEVICE: usesDisks ? devices.join(';') : undefined,
  });
}
