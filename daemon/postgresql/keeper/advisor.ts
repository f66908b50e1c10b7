/** What health and plans show about a server that works: its warnings, and what a change would cost. */
import { firstOf } from '../../../cib/order/lists.js';
import { replicationOf } from '../core/decide.js';
import { primaryOf, replayOf, type View } from '../core/view.js';
import { type Settings, sinceBoot } from '../run-files.js';
import { type Inspection, inspect } from '../server/inspect.js';
import { findPostmaster } from '../server/processes.js';
import { Session } from '../server/session.js';
import type { Bulletin } from './cluster.js';

const INSPECTION_INTERVAL_MS = 5000;
const MAX_ARCHIVE_DELAY_SECONDS = 300;
const MAX_NAMES = 10;

type Digests = Inspection['settings'];

const differing = (own: Digests, other: Digests): string[] =>
  Object.keys({ ...own, ...other })
    .filter((name) => own[name] !== other[name])
    .sort();

/** @param ofPrimary the primary's settings, if they are known */
function warningsOf(view: View, found: Inspection, isPrimary: boolean, ofPrimary: Digests | undefined): string[] {
  const { settings, pendingRestart, raisedLimits, logicalSlots, unarchived } = found;
  const naming = (text: string, names: readonly string[]): string[] =>
    names.length > 0 ? [`${text}: ${firstOf(names, MAX_NAMES)}`] : [];
  const isLate = unarchived && (unarchived.hasFailed || unarchived.seconds > MAX_ARCHIVE_DELAY_SECONDS);
  const different = differing(settings, ofPrimary ?? settings);
  const raised = different.filter((name) => raisedLimits.includes(name));
  const restart = `To restart it: crm -w node standby ${view.node}; crm -w node online ${view.node}`;
  // PostgreSQL also pauses for a primary's higher limit, and would then shut down instead of resuming.
  const isPaused = found.isPaused && !replayOf(view)?.needsRestart;
  return [
    ...(isPaused ? ['its replay is paused: run SELECT pg_wal_replay_resume()'] : []),
    ...(isLate ? [`archiving ${unarchived.hasFailed ? 'fails' : 'is over 5 minutes late'} at ${unarchived.file}`] : []),
    ...naming('settings await a restart', pendingRestart),
    ...naming(
      "settings differ from the primary's",
      different.filter((name) => !raised.includes(name)),
    ),
    ...naming("limits stay higher than the primary's until this standby is restarted", raised).map(
      (text) => `${text}. ${restart}`,
    ),
    ...naming('unused logical slots retain WAL', isPrimary ? [] : logicalSlots),
  ];
}

export class Advisor {
  private last: { readonly at: number; readonly role: string; readonly found: Inspection } | undefined;
  private ofPrimary: Digests | undefined;
  private failedAt = 0;

  constructor(private readonly bulletin: Bulletin) {}

  /**
   * Sets the advice that the bulletin publishes next. A server that is too busy to answer keeps its last one.
   * @param warnings the keeper's own
   */
  async publish(view: View, settings: Settings, warnings: readonly string[] = []): Promise<void> {
    const { kind } = view.server;
    if (kind === 'stopped') this.last = undefined;
    if (kind === 'primary' || kind === 'standby') await this.refresh(view, settings);
    const { found, role } = this.last ?? {};
    const isPrimary = role === 'primary';
    const required = view.policy.waitsForStandby ? replicationOf(view).commits.count : 0;
    this.bulletin.advice = {
      warning:
        [...warnings, ...(found ? warningsOf(view, found, isPrimary, this.ofPrimary) : [])].join('; ') || undefined,
      requiredStandbys: isPrimary ? String(required) : undefined,
      logicalSlots: (isPrimary && found && firstOf(found.logicalSlots, MAX_NAMES)) || undefined,
      settings: isPrimary ? JSON.stringify(found?.settings) : undefined,
    };
  }

  private async refresh(view: View, { layout, user }: Settings): Promise<void> {
    const role = view.server.kind;
    if (this.last?.role !== role) this.last = undefined;
    if (sinceBoot() < Math.max(this.last?.at ?? 0, this.failedAt) + INSPECTION_INTERVAL_MS) return;
    const postmaster = findPostmaster(layout.datadir);
    const session = new Session(user);
    const found = postmaster && (await inspect(session, postmaster).catch(() => undefined));
    session.close();
    if (found) this.last = { at: sinceBoot(), role, found };
    else this.failedAt = sinceBoot();
    const primary = role === 'standby' ? primaryOf(view) : undefined;
    this.ofPrimary = primary && (await this.bulletin.settingsOn(primary.node));
  }
}
