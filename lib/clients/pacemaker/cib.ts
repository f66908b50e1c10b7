import { isFilteredFor } from '../../../cib/acl/filtered.js';
import { Cib } from '../../../cib/document/cib.js';
import { clientOf, dcVersionOf, isOlder } from '../../../cib/document/release.js';
import { perform } from '../../../cib/operations/perform.js';
import type { Request } from '../../../cib/operations/request.js';
import { endsTrial, isChange } from '../../../cib/operations/table.js';
import { diff } from '../../../cib/patch/diff.js';
import { VERSION_ATTRIBUTES, writePatchset } from '../../../cib/patch/patchset.js';
import { CibError, ignoreCibError } from '../../../cib/result/error.js';
import { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { serialize, serializePretty } from '../../../cib/xml/serialize.js';
import { clusterNode } from '../../os/cluster-node.js';
import type { InstalledScheduler, Missing } from '../cib/capabilities.js';
import type { HistoryRange, JournalEntry, LiveClient, Notification, Reply } from '../cib/client.js';
import { fileEnvironment } from '../cib/file-environment.js';
import { retrying } from '../cib/retry.js';
import type { Commands } from './commands.js';
import { refuseIgnoredSettings } from './ignored.js';
import { requireSupported } from './minimum.js';
import { conditionalPatch } from './patch.js';

const POLL_INTERVAL_MS = 500;
const HISTORY = /^\/cib\/status\/node_state\[[^\]]*\]\/lrm/;
const UPDATE_STATUS = '--update-status';

const MISSING = {
  rollback: "commit confirm needs metronome's daemons, and Pacemaker runs this node; nothing was changed",
  comments: 'Pacemaker does not record comments',
  nodeRemoval: "cannot remove a node while Pacemaker runs: use the distribution's crm or pcs; nothing was changed",
  schemaUpgrade: "cannot upgrade the schema while Pacemaker runs: use its 'cibadmin --upgrade'",
} as const satisfies Missing;

/**
 * The CIB of a running Pacemaker, through its `cibadmin`. A request is performed on a snapshot, and the difference is
 * sent as one conditional patch. Pacemaker validates that and applies its ACLs.
 */
export class PacemakerCib implements LiveClient {
  readonly backend = 'live';
  readonly location = 'cibadmin';
  readonly missing = MISSING;
  readonly readsWholeCib = true;
  private last: { readonly text: string; readonly root: Element } | undefined;
  private readonly listeners = new Set<(change: Notification) => void>();
  private readonly closeListeners: (() => void)[] = [];
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly commands: Commands) {}

  async call(request: Request): Promise<Reply> {
    const { operation, confirmWithin } = request;
    if (endsTrial(operation) || confirmWithin !== undefined) throw new CibError('ENOTSUP', MISSING.rollback);
    if (operation === 'upgrade') throw new CibError('ENOTSUP', MISSING.schemaUpgrade);
    if (isChange(operation)) return this.change(request);
    if (operation === 'trial' || operation === 'follow')
      return { version: new Cib(this.last?.root ?? (await this.snapshot())).version };
    const { output, version } = await perform(new Cib(await this.snapshot()), request, { now: clusterNode.now() });
    return { output: output?.clone(), version };
  }

  async queryText(request: Request): Promise<string> {
    const { output } = await this.call(request);
    return output ? serializePretty(output) : '';
  }

  async history(range: HistoryRange): Promise<readonly JournalEntry[]> {
    if (range.dropped) return [];
    const { archivedChanges, loadArchive } = await import('./archive.js');
    const [current] = await Promise.all([this.snapshot(), loadArchive()]);
    return archivedChanges(current, range, this.commands.user);
  }

  async isRestricted(): Promise<boolean> {
    return isFilteredFor(this.commands.user ?? clusterNode.userName(), await this.snapshot());
  }

  async installedScheduler(): Promise<InstalledScheduler> {
    return (await import('./scheduler.js')).pacemakerScheduler(this.commands);
  }

  /** Changes between two polls arrive as one. */
  async subscribe(listener: (change: Notification) => void): Promise<() => void> {
    const root = await this.snapshot();
    this.listeners.add(listener);
    if (!this.timer) this.pollAfter(root);
    return () => {
      this.listeners.delete(listener);
      if (this.listeners.size === 0) this.stopPolling();
    };
  }

  onClosed(listener: () => void): void {
    this.closeListeners.push(listener);
  }

  async close(): Promise<void> {
    this.listeners.clear();
    this.stopPolling();
  }

  /** The result is shared: callers must not change it. */
  private async snapshot(): Promise<Element> {
    const text = await this.commands.run('cibadmin', ['--query'], { isQuery: true }).catch(async (error: unknown) => {
      // Subscribers would miss changes, and after a migration the next connection is to our own daemon.
      await this.close();
      for (const listener of this.closeListeners.splice(0)) listener();
      throw error;
    });
    if (text === this.last?.text) return this.last.root;
    const root = parseXml(text);
    if (!root.child('status')) root.append(new Element('status'));
    this.last = { text, root };
    return root;
  }

  /** The last snapshot, if the request is a patch for its version. Pacemaker refuses the patch if that is outdated. */
  private baseOf({ operation, input }: Request): Element | undefined {
    const source = operation === 'patch' ? input?.child('version')?.child('source') : undefined;
    const root = this.last?.root;
    return source && root && VERSION_ATTRIBUTES.every((name) => source.get(name) === root.get(name)) ? root : undefined;
  }

  private async change(request: Request): Promise<Reply> {
    const now = clusterNode.now();
    const { dryRun, ...options } = request.options ?? {};
    const environment = dryRun ? fileEnvironment(now, [], undefined) : { now };
    let known = this.baseOf(request);
    const read = async () => {
      const before = known ?? (await this.snapshot());
      known = undefined;
      checkChangeable(before);
      return { before, version: new Cib(before).version };
    };
    return retrying(read, async ({ before }) => {
      const cib = new Cib(before.clone());
      const { from, version } = await perform(cib, { ...request, options, origin: undefined }, environment);
      refuseIgnoredSettings(before, cib.root);
      if (replacesWhole(request)) keepStatus(before, cib.root);
      const patch = conditionalPatch(before, cib.root);
      const sending = patch ? await this.optionsFor(patch, before) : [];
      return async () => {
        if (dryRun) return { version };
        if (!patch) return { version: from };
        await this.send(patch, sending);
        // Our copy's epoch increases for each request of a transaction, but Pacemaker's only once per patch.
        return { version: { ...version, epoch: Math.min(version.epoch, from.epoch + 1) } };
      };
    });
  }

  /**
   * From 2.1.7, the DC answers `cibadmin`'s change of the resource history by restoring that history, while the rest of
   * the patch stays. Later releases have an option against that.
   * @throws CibError `ENOTSUP`
   */
  private async optionsFor(patch: Element, before: Element): Promise<string[]> {
    const version = dcVersionOf(before);
    const changesHistory = patch.elements('change').some((change) => HISTORY.test(change.get('path') ?? ''));
    if (!changesHistory || version === undefined || isOlder(version, '2.1.7')) return [];
    if ((await this.commands.run('cibadmin', ['--help-all'])).includes(UPDATE_STATUS)) return [UPDATE_STATUS];
    const reason = `Pacemaker ${version} would undo the change of the resource history, since its cibadmin lacks ${UPDATE_STATUS}`;
    throw new CibError('ENOTSUP', `${reason}; nothing was changed`);
  }

  private async send(patch: Element, options: readonly string[]): Promise<void> {
    try {
      await this.commands.run('cibadmin', ['--patch', '--xml-pipe', ...options], { input: serialize(patch) });
    } catch (error) {
      throw error instanceof CibError ? withOutcome(error) : error;
    }
  }

  private pollAfter(before: Element): void {
    const timer = setTimeout(async () => {
      const root = await this.snapshot().catch(ignoreCibError);
      if (!root || this.timer !== timer) return;
      this.pollAfter(root);
      if (root === before) return;
      const patch = writePatchset(diff(before, root));
      const change = { patch, user: root.get('update-user') ?? '', client: clientOf(root) };
      for (const listener of this.listeners) listener(change);
    }, POLL_INTERVAL_MS);
    this.timer = timer;
  }

  private stopPolling(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
  }
}

const replacesWhole = ({ operation, input, requests = [] }: Request): boolean =>
  (operation === 'replace' && input?.name === 'cib') || requests.some(replacesWhole);

/** A pushed CIB has an outdated status, and a DC before 2.1.7 does not restore its own after a patch. */
function keepStatus(before: Element, after: Element): void {
  after.child('status')?.remove();
  after.append((before.child('status') as Element).clone());
}

/** @throws CibError if no conditional patch can be made from this snapshot */
function checkChangeable(snapshot: Element): void {
  requireSupported(dcVersionOf(snapshot), 'change the CIB');
  if (snapshot.has('epoch')) return;
  const remedy = "a change needs the ACL permission 'read xpath:/cib'";
  throw new CibError('EACCES', `Permission denied: cannot read the CIB's version; ${remedy}; nothing was changed`);
}

/** Adds the outcome to an error. Unless Pacemaker rejected the patch, it may have reached the other nodes. */
function withOutcome({ code, message, details }: CibError): CibError {
  const isRefusal = ['EACCES', 'EINVAL', 'ENOENT', 'old_data', 'schema_validation'].includes(code);
  const outcome = isRefusal ? 'nothing was changed' : "the change may have been applied: see 'crm cib log'";
  return new CibError(code, `${message}; ${outcome}`, {}, details);
}
