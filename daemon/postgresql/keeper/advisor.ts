/** What health and plans show about a server that works: its warnings, and what a change would cost. */
import { createHash } from 'node:crypto';
import { formatOutcomes } from '../../../cib/cluster/replica-attributes.js';
import { firstOf } from '../../../cib/order/lists.js';
import { replicationOf } from '../core/decide.js';
import { outcomesOf } from '../core/survival.js';
import { isFollowing, lastTerm, primaryOf, replayOf, type View } from '../core/view.js';
import { type ServerParameters, type Settings, sinceBoot } from '../run-files.js';
import { type Inspection, inspect, QUERY_TIMEOUT_MS } from '../server/inspect.js';
import { findPostmaster } from '../server/processes.js';
import { type Query, Session } from '../server/session.js';
import type { Bulletin } from './cluster.js';
import { Comparison, type Digests } from './comparison.js';
import type { SlotCopies, SlotList } from './slot-copies.js';

const INSPECTION_INTERVAL_MS = 5000;
const MAX_ARCHIVE_DELAY_SECONDS = 300;
const MAX_NAMES = 10;

const isArchiveLate = ({ unarchived }: Inspection): boolean =>
  unarchived !== null && (unarchived.hasFailed || unarchived.seconds > MAX_ARCHIVE_DELAY_SECONDS);

function warningsOf(view: View, found: Inspection, isPrimary: boolean, comparison: Comparison): string[] {
  const { pendingRestart, raisedLimits, logicalSlots, unarchived } = found;
  const naming = (text: string, names: readonly string[]): string[] =>
    names.length > 0 ? [`${text}: ${firstOf(names, MAX_NAMES)}`] : [];
  const isLate = unarchived && isArchiveLate(found);
  const { settings: different, hasOtherRules } = comparison;
  const raised = different.filter((name) => raisedLimits.includes(name));
  const restart = `To restart it: crm -w node standby ${view.node}; crm -w node online ${view.node}`;
  // PostgreSQL also pauses for a primary's higher limit, and would then shut down instead of resuming.
  const isPaused = found.isPaused && !replayOf(view)?.needsRestart;
  return [
    ...(isPaused ? ['its replay is paused: run SELECT pg_wal_replay_resume()'] : []),
    ...(isLate ? [`archiving ${unarchived.hasFailed ? 'fails' : 'is over 5 minutes late'} at ${unarchived.file}`] : []),
    ...(hasOtherRules ? ["its pg_hba.conf has other rules than the primary's, so it may refuse clients"] : []),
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
  private last:
    | { readonly at: number; readonly role: string; readonly found: Inspection; readonly parameters: string }
    | undefined;
  /** The digest of the resource's parameters in the last turn. */
  private parameters = '';
  private readonly comparison = new Comparison();
  private physicalSlots: SlotList | undefined;
  private slotError: string | undefined;
  private failedAt = 0;

  constructor(
    private readonly bulletin: Bulletin,
    private readonly copies: SlotCopies,
    private readonly readParameters: () => ServerParameters,
  ) {}

  /**
   * Sets the advice that the bulletin publishes next. A server that is too busy to answer keeps its last one.
   * @param warnings the keeper's own
   * @param owesArchive whether the keeper has segments to archive
   */
  async publish(view: View, settings: Settings, warnings: readonly string[], owesArchive: boolean): Promise<void> {
    const { kind } = view.server;
    if (kind === 'stopped') this.last = undefined;
    const before = this.parameters;
    this.parameters = createHash('sha256').update(JSON.stringify(this.readParameters())).digest('hex').slice(0, 8);
    // The server gets new parameters only in the next turn.
    if ((kind === 'primary' || kind === 'standby') && this.parameters === before) await this.refresh(view, settings);
    const { found, role, parameters } = this.last ?? {};
    const isPrimary = role === 'primary';
    const required = view.policy.waitsForStandby ? replicationOf(view).commits.count : 0;
    const outcomes = outcomesOf(view);
    const all = [
      warnings,
      found ? warningsOf(view, found, isPrimary, this.comparison) : [],
      this.copies.warnings(),
      this.slotError ?? [],
    ];
    this.bulletin.advice = {
      warning: all.flat().join('; ') || undefined,
      archive: owesArchive || (found && isArchiveLate(found)) ? 'failing' : undefined,
      ...(isPrimary && {
        requiredStandbys: String(required),
        ifLost: outcomes ? formatOutcomes(outcomes) : this.bulletin.advice.ifLost,
        logicalSlots: (found && firstOf(found.logicalSlots, MAX_NAMES)) || undefined,
        settings: JSON.stringify(found?.settings),
        access: JSON.stringify({ rules: found?.access, parameters }),
        physicalSlots: JSON.stringify(this.physicalSlots),
      }),
    };
  }

  private async refresh(view: View, { layout, user }: Settings): Promise<void> {
    const role = view.server.kind;
    if (this.last?.role !== role) this.last = undefined;
    if (sinceBoot() < Math.max(this.last?.at ?? 0, this.failedAt) + INSPECTION_INTERVAL_MS) return;
    const postmaster = findPostmaster(layout.datadir);
    if (!postmaster) return;
    const session = new Session(user);
    const query: Query = (sql) => session.query(postmaster, QUERY_TIMEOUT_MS, sql);
    const found = await inspect(session, postmaster).catch(() => undefined);
    if (found) {
      this.last = { at: sinceBoot(), role, found, parameters: this.parameters };
      this.slotError = await this.keepSlots(view, query).then(
        () => undefined,
        ({ message }: Error) => `it cannot keep the physical slots: ${message}`,
      );
    } else this.failedAt = sinceBoot();
    session.close();
    if (!found) return;
    const own = { settings: found.settings, rules: found.access, parameters: this.parameters };
    const node = role === 'standby' ? primaryOf(view)?.node : undefined;
    this.comparison.update(own, node ? await this.digestsOn(node) : {}, sinceBoot());
  }

  private digestsOn = async (node: string): Promise<Digests> => ({
    ...(await this.bulletin.factOn<Digests>(node, 'access')),
    settings: await this.bulletin.factOn(node, 'settings'),
  });

  /** A primary of the previous release publishes no list, which is not an empty one. */
  private async keepSlots(view: View, query: Query): Promise<void> {
    const { server, nodes } = view;
    const term = lastTerm(view.ledger);
    if (server.kind === 'primary' && term) this.physicalSlots = await this.copies.originals(query, term.id);
    const primary = primaryOf(view);
    if (server.kind !== 'standby' || !server.isStreaming || !primary || !isFollowing(view)) return;
    const list = await this.bulletin.factOn<SlotList>(primary.node, 'physicalSlots');
    if (list?.term === primary.office.term.id) await this.copies.follow(query, list, nodes.length - 1, server.replayed);
  }
}
