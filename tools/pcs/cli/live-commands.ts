import type { PcsContext } from './context.js';

/** Commands that change hosts, run agents or use the fencer, whichever CIB the environment names. */
const LIVE_COMMANDS = [
  /^booth (?!config|status|create|delete|remove|restart)/,
  /^cluster (?:setup|config u|node (?!rename-cib)|link|reload|authkey|rename|start|stop|enable|disable|destroy|kill|sync)/,
  /^config restore/,
  /^quorum (?!config|status|device status)/,
  /^resource debug-(?!monitor)/,
  /^stonith (?:fence|confirm|history cleanup|update-scsi-devices|sbd (?:enable|disable|device|watchdog test))/,
];

/**
 * Warn before a live command if `CIB_shadow` or `CIB_file` is set. `-f` needs no warning, because the command then
 * fails or skips its live steps.
 */
export async function announceLiveCommand(path: readonly string[], context: PcsContext): Promise<void> {
  if (!context.isLive || !LIVE_COMMANDS.some((pattern) => pattern.test(path.join(' ')))) return;
  const notice = await (await import('../../../lib/command/live-notice.js')).liveNotice(context.env, 'pcs');
  if (notice !== undefined) context.reports.warning(notice);
}
