/**
 * The changes of the CIB, as every node's `pacemaker-based` writes them to the detail log. They show which elements a
 * commit changed, and the operations of a node whose own log is missing.
 */
import { Element } from '../../../../cib/xml/element.js';
import type { EventRecord } from '../../../os/logging/events.js';
import { lineTime } from '../../report/logs.js';
import type { Log } from '../../timeline/report.js';
import type { Operation } from '../evidence.js';
import { timeText } from '../incident.js';
import { operationOf } from './cib-history.js';

type Commit = EventRecord & { readonly kind: 'configuration' };

export interface CibChanges {
  /** `node` is the commit's origin. */
  readonly commits: Commit[];
  /** `node` is the id of the `node_state`, and the time is when the result was logged. */
  readonly operations: Operation[];
}

/** Results that are logged later than this are ignored: a joining node rewrites its old history. */
const MAX_RESULT_DELAY_MS = 10_000;

const MESSAGE = /\spacemaker-based\s*\[.*?\sinfo: (?<message>(?:Diff: \+\+\+|Completed|[-+]).*)/;
const VERSION = /^Diff: \+\+\+ (?<version>\d+\.\d+\.\d+)/;
const COMPLETED = /^Completed .*origin=(?<node>[^/]+)\/(?<client>[^/]+)\/.*version=(?<version>[\d.]+)/;
/** A line without a path continues the XML of a created element. */
const CHANGE = /^(?<sign>\+\+|\+~|\+|--) +(?<path>\/cib(?:[^\s:[]|\[.*?\])*)?:? *(?<rest>.*)/;

/** @param now after the last line, to complete dates that lack a year */
export function parseCibChanges({ node, lines }: Pick<Log, 'node' | 'lines'>, now: Date): CibChanges {
  const commits = new Commits(node);
  const history = new History();
  let path = '';
  for (const line of lines) {
    const message = MESSAGE.exec(line)?.groups?.['message'];
    if (message === undefined) continue;
    const timeOf = (): number => Math.round(lineTime(line, now) ?? 0);
    const { sign, path: linePath, rest = '' } = CHANGE.exec(message)?.groups ?? {};
    path = linePath ?? path;
    if (sign === undefined) commits.handleMessage(message, timeOf);
    else if (path.startsWith('/cib/configuration')) commits.change(sign === '++' ? idsIn(rest) : lastIdIn(path));
    else if (sign === '++') history.create(linePath, rest, timeOf);
    else if (sign === '+' && path.includes('/lrm_rsc_op[')) history.modify(path, rest, timeOf);
  }
  return { commits: commits.found, operations: history.found };
}

const idsIn = (xml: string): string[] => [...xml.matchAll(/ id="([^"]*)"/g)].map(([, id = '']) => id);

const lastIdIn = (path: string): string[] =>
  [...path.matchAll(/\[@id='([^']*)'\]/g)].slice(-1).map(([, id = '']) => id);

/** A patch is followed by the result of its request, which names the client. */
class Commits {
  readonly found: Commit[] = [];
  private version = '';
  private changed: string[] | undefined;

  constructor(private readonly node: string) {}

  change(ids: readonly string[]): void {
    this.changed ??= [];
    this.changed.push(...ids);
  }

  handleMessage(message: string, timeOf: () => number): void {
    const next = VERSION.exec(message)?.groups?.['version'];
    if (next !== undefined) {
      this.version = next;
      this.changed = undefined;
    }
    const { node = '', client = '', version } = COMPLETED.exec(message)?.groups ?? {};
    // A joining node receives the DC's whole CIB. That sync is logged as a patch, but is not a commit.
    const isSync = message.includes('cib_replace') && /^(?:crmd|pacemaker-controld)$/.test(client);
    if (version !== this.version || !version.endsWith('.0') || !this.changed || isSync) return;
    this.found.push({
      kind: 'configuration',
      time: timeText(timeOf()),
      program: 'cib',
      version,
      changed: this.changed,
      user: '',
      node: node === 'local' ? this.node : node,
      client: client === 'client' ? '' : client,
    });
    this.changed = undefined;
  }
}

/** Reconstructs operation history entries across patches, since a patch lists only the changed attributes. */
class History {
  readonly found: Operation[] = [];
  private readonly entries = new Map<string, Element>();
  private node = '';
  private resource = '';

  create(path: string | undefined, xml: string, timeOf: () => number): void {
    if (path !== undefined) this.enter(path);
    const attributes = Object.fromEntries([...xml.matchAll(/ ([\w-]+)="([^"]*)"/g)].map((match) => match.slice(1)));
    if (xml.startsWith('<node_state ')) this.node = attributes['id'];
    else if (xml.startsWith('<lrm_resource ')) this.resource = attributes['id'];
    else if (xml.startsWith('<lrm_rsc_op ')) this.update(attributes['id'], attributes, timeOf);
  }

  modify(path: string, changes: string, timeOf: () => number): void {
    this.enter(path);
    const pairs = [...changes.matchAll(/@([\w-]+)=(.*?)(?=, @[\w-]+=|$)/g)].map((match) => match.slice(1));
    this.update(lastIdIn(path)[0] ?? '', Object.fromEntries(pairs), timeOf);
  }

  private enter(path: string): void {
    this.node = /node_state\[@id='([^']*)'/.exec(path)?.[1] ?? '';
    this.resource = /lrm_resource\[@id='([^']*)'/.exec(path)?.[1] ?? '';
  }

  private update(id: string, changes: Readonly<Record<string, string>>, timeOf: () => number): void {
    const { node, resource } = this;
    const entry = this.entries.get(`${node} ${id}`) ?? new Element('lrm_rsc_op', { id });
    this.entries.set(`${node} ${id}`, entry);
    for (const [name, value] of Object.entries(changes)) entry.set(name, value);
    const [, status = '', exit = '', key] = /^(-?\d+):(\d+);(.*)/.exec(changes['transition-magic'] ?? '') ?? [];
    const name = (entry.get('operation_key') ?? id).slice(resource.length + 1);
    const [, action = 'last', interval = '0'] = /^(.+)_(\d+)$/.exec(name) ?? [];
    // The action of a last operation's entry is unknown if the entry was created before the log begins.
    if (key === undefined || action.startsWith('last')) return;
    entry.set('operation', action).set('interval', interval).set('transition-key', key);
    const operation = operationOf(entry.set('op-status', status).set('rc-code', exit), resource, node);
    if (!operation) return;
    const at = timeOf();
    if (entry.has('last-rc-change') && Math.abs(at - operation.at) > MAX_RESULT_DELAY_MS) return;
    this.found.push({ ...operation, at, time: timeText(at), isCoarse: false });
  }
}
