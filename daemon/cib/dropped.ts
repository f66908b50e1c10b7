/** The changes and whole configurations that this node lost in merges. */
import { DROPPED_CHANGE, type DroppedChange, droppedChangeId, nameOf } from '../../cib/document/dropped.js';
import { hasResources } from '../../cib/document/empty.js';
import { noticeTime } from '../../cib/document/notices.js';
import { configurationOf, isSameConfiguration } from '../../cib/merge/configuration.js';
import type { StoredSecret } from '../../cib/operations/request.js';
import { changedIds } from '../../cib/patch/changed-ids.js';
import { versionOf } from '../../cib/patch/patchset.js';
import { Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';
import { serialize } from '../../cib/xml/serialize.js';
import { type JournalEntry, type Lineage, verbOf } from '../../lib/store/entry.js';
import { areRelated, countMissing, lacksSequence } from '../../lib/store/lineage.js';
import { versionText } from '../../lib/store/record.js';
import type { LiveDocument } from './document.js';
import { NoticeFile, type NoticeKind } from './notice-file.js';
import type { ReplicaDocument } from './replication/message.js';
import { DroppedSecrets } from './secrets/dropped.js';
import type { WriterOptions } from './writer.js';

/** A local configuration that has been replaced by one that may lack some of its changes. */
interface Loss {
  readonly own: Lineage;
  readonly winner: Lineage;
  /** It has resources, and does not descend from the same configuration as the winner. */
  readonly isDisplaced: boolean;
  /** Absent if the winner has the same configuration. */
  readonly whole: JournalEntry | undefined;
  readonly secrets: readonly StoredSecret[];
}

export class Losses {
  readonly changes: NoticeFile<JournalEntry>;
  readonly configurations: NoticeFile<JournalEntry>;
  readonly secrets: DroppedSecrets;
  private readonly unexamined: Loss[] = [];

  constructor(private readonly host: Omit<WriterOptions, 'historyBytes'>) {
    this.changes = new NoticeFile(noticeKind('dropped-changes'), host);
    this.configurations = new NoticeFile(noticeKind('dropped-configurations'), host);
    this.secrets = new DroppedSecrets(host);
  }

  get entries(): JournalEntry[] {
    const changes = this.changes.entries.map((entry) => this.withSecretNames(entry));
    return [...changes, ...this.configurations.entries];
  }

  private withSecretNames({ secrets: _, ...entry }: JournalEntry): JournalEntry {
    const secrets = this.secrets.of(entry).map(({ resource, name }) => ({ resource, name }));
    return secrets.length > 0 ? { ...entry, secrets } : entry;
  }

  get needsExamination(): boolean {
    return this.unexamined.length > 0;
  }

  async load(): Promise<void> {
    await this.changes.load();
    await this.configurations.load();
    await this.secrets.load();
  }

  /**
   * Call before the winning CIB replaces the local one.
   * @returns the id of the whole configuration's notice
   */
  record(local: LiveDocument, { lineage: winner, text }: ReplicaDocument, node: string): string | undefined {
    const { element, rank } = local;
    const own = rank.lineage;
    const discarded = this.secrets.takeDiscarded();
    if (!winner) return undefined;
    const isDisplaced = rank.configurationTerm > 0 && !areRelated(own, winner) && hasResources(element);
    if (!isDisplaced && !lacksSequence(own, winner) && countMissing(own, winner) === 0) return undefined;
    const whole = this.wholeOf(element, node);
    const isSame = isSameConfiguration(element, parseXml(text));
    this.unexamined.push({
      own,
      winner,
      isDisplaced,
      whole: isSame ? undefined : whole,
      secrets: local.secrets?.secrets ?? discarded,
    });
    return isSame ? undefined : changeOf(whole).id;
  }

  /** Keep a file that did not match its signature, since it is probably an operator's edit. */
  recordRejected(file: Element, current: Element, node: string): void {
    if (!file.child('configuration') || isSameConfiguration(file, current)) return;
    const whole = this.wholeOf(file, node);
    // An editor leaves the version alone, so the notice would hide the real revision of that number.
    this.configurations.add([{ ...whole, to: { ...whole.to, numUpdates: 1 } }]);
  }

  private wholeOf(cib: Element, node: string): JournalEntry {
    const author = { time: this.host.now(), user: 'root', client: 'cluster', node };
    const [adminEpoch, epoch, numUpdates] = versionOf(cib, [0, 0, 0]);
    const from = { adminEpoch, epoch, numUpdates };
    const configuration = serialize(configurationOf(cib));
    return { ...author, from, to: { ...from, numUpdates: 0 }, patch: '', configuration };
  }

  /** Keep the lost changes one by one, and the whole configuration unless the journal has them all. */
  async examine(history: readonly JournalEntry[]): Promise<void> {
    for (const { own, winner, isDisplaced, whole, secrets } of this.unexamined.splice(0)) {
      const changes = isDisplaced ? [] : droppedFrom(history, own, winner);
      this.secrets.add(secrets, changes);
      const isComplete = !isDisplaced && changes.length >= countMissing(own, winner);
      const isKept = this.configurations.entries.some((entry) => entry.configuration === whole?.configuration);
      const added = [
        ...this.changes.add(changes.map((change) => this.withSecretNames(change))),
        ...this.configurations.add(whole && !isComplete && !isKept ? [whole] : []),
      ];
      for (const entry of added) this.host.log('warning', droppedMessage(entry));
    }
    await this.secrets.save();
    await this.changes.save();
    await this.configurations.save();
  }
}

/** The journal entries that are still in effect locally but are missing from the winning CIB. */
function droppedFrom(history: readonly JournalEntry[], own: Lineage, winner: Lineage): JournalEntry[] {
  return history.filter(({ node, client, lineage }, at) => {
    // The daemons repeat their own changes as needed.
    if (node === undefined || !lineage || client.startsWith('pacemaker-')) return false;
    const includesChange = (other?: Lineage) =>
      other !== undefined &&
      (other.lastChanges[node] ?? 0) >= (lineage.lastChanges[node] ?? 0) &&
      countMissing(lineage, other) === 0;
    const later = [...history.slice(at + 1).map((entry) => entry.lineage), own];
    return !includesChange(winner) && later.every(includesChange);
  });
}

const changeOf = (entry: JournalEntry): DroppedChange => ({
  id: droppedChangeId(versionText(entry.to), entry.time),
  revision: versionText(entry.to),
  time: noticeTime(entry.time),
  node: entry.node ?? '',
  user: entry.user,
  command: verbOf(entry.command) || entry.client,
  ...(entry.configuration === undefined ? objectsOf(entry) : { scope: 'configuration' }),
});

const MAX_LISTED_OBJECTS = 5;

/** Notices are reconciled every second. */
const idsOfEntries = new WeakMap<JournalEntry, readonly string[]>();

function objectsOf(entry: JournalEntry): Pick<DroppedChange, 'objects'> {
  const secrets = entry.secrets?.map(({ resource, name }) => `${resource}/${name}`);
  const ids = idsOfEntries.get(entry) ?? secrets ?? changedIds(entry.patch) ?? [];
  idsOfEntries.set(entry, ids);
  if (ids.length === 0) return {};
  return {
    objects: [...ids.slice(0, MAX_LISTED_OBJECTS), ...(ids.length > MAX_LISTED_OBJECTS ? ['...'] : [])].join(' '),
  };
}

function droppedMessage(entry: JournalEntry): string {
  const { revision, command, user, node, scope } = changeOf(entry);
  if (scope)
    return `Merge dropped this node's configuration ${revision}; to get it back: crm cib restore ${nameOf({ revision, node, scope })}`;
  return `Merge dropped configuration change ${revision}: ${command} (${user} on ${node})`;
}

const noticeKind = (file: string): NoticeKind<JournalEntry> => ({
  file,
  name: DROPPED_CHANGE,
  noticeOf: (entry) => new Element(DROPPED_CHANGE, { ...changeOf(entry) }),
});
