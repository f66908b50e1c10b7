import type { Session } from './session.js';

/** Commands that change hosts or run agents, whichever CIB is in use. */
const LIVE_COMMANDS = [
  /^cluster\.(?!status|health|wait_for_startup|diff|patch)/,
  /^corosync\.(?!status|show|get|log|diff|link\.show)/,
  /^sbd\.(?!status)/,
  /^(?:configure\.rsctest|maintenance\.action)$/,
];
const NAVIGATION = /\.(?:help|ls|cd|up|quit)$/;

/** Warn before such a command if the user works on a shadow copy or file. */
export async function announceLiveCommand(session: Session): Promise<void> {
  const { command, env } = session;
  if (!LIVE_COMMANDS.some((pattern) => pattern.test(command)) || NAVIGATION.test(command)) return;
  const notice = await (await import('../lib/command/live-notice.js')).liveNotice(env, 'crm');
  if (notice !== undefined) session.say('warning', notice);
}
