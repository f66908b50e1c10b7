import type { Request } from '../../cib/operations/request.js';
import { Element } from '../../cib/xml/element.js';
import { xpathLiteral } from '../../cib/xpath/literal.js';
import type { LiveClient } from '../../lib/clients/cib/client.js';
import { findElements } from '../../lib/clients/cib/find.js';
import { isFromDaemon, touches } from '../../lib/clients/cib/touches.js';
import { isSameName } from '../../lib/clients/membership/registry.js';
import { mayChangeId, pairIdOf, setIdOf } from './ids.js';
import type { Write, WrittenValue } from './writes.js';

const ALERTS = 'configuration/alerts';
/** The CIB sections that hold node attributes. */
const ATTRIBUTE_SECTIONS = ['status', 'configuration/nodes'];

/** The XPath and XML attribute of each place where the CIB names a remote or guest node. */
const REMOTE_NAMES = [
  ["/cib/status/node_state[@remote_node='true']", 'id'],
  ["//primitive[@class='ocf' and @provider='pacemaker' and @type='remote']", 'id'],
  ["//nvpair[@name='remote-node']", 'value'],
] as const;

/** The CIB transaction for a write. */
export function writeRequest({ erased, values }: Write): Request {
  const requests: Request[] = erased.map((node) => ({
    operation: 'delete',
    xpath: `/cib/status/node_state[@uname=${xpathLiteral(node)}]/transient_attributes`,
    options: { multiple: true },
  }));
  const states = new Map<string, Element>();
  for (const written of values) {
    if (written.value === undefined || mayChangeId(written.name)) requests.push(deleteRequest(written));
    if (written.value !== undefined) append(states, written, written.value);
  }
  if (states.size > 0) {
    const input = new Element('status', {}, [...states.values()]);
    requests.push({ operation: 'modify', section: 'status', input, options: { canCreate: true } });
  }
  return { operation: 'transaction', requests };
}

/** Deletes the pair of a name or, if it has a value, the pair with its former id. */
function deleteRequest(written: WrittenValue): Request {
  const { nodeId, setType, name } = written;
  const id = (text: string) => `[@id=${xpathLiteral(text)}]`;
  const set = `transient_attributes${id(nodeId)}/${setType}${id(setIdOf(written))}`;
  const otherId = pairIdOf({ ...written, hasNamesake: !written.hasNamesake });
  const only = written.value === undefined ? '' : `@id=${xpathLiteral(otherId)} and `;
  const pair = `nvpair[${only}@name=${xpathLiteral(name)}]`;
  return { operation: 'delete', xpath: `/cib/status/node_state${id(nodeId)}/${set}/${pair}` };
}

function append(states: Map<string, Element>, written: WrittenValue, value: string): void {
  const { nodeId, setType, name } = written;
  let state = states.get(nodeId);
  if (!state) {
    state = new Element('node_state', { id: nodeId }, [new Element('transient_attributes', { id: nodeId })]);
    states.set(nodeId, state);
  }
  const [transient] = state.elements();
  const setId = setIdOf(written);
  let set = [...(transient?.elements() ?? [])].find((one) => one.name === setType && one.id === setId);
  if (!set) {
    set = new Element(setType, { id: setId });
    transient?.append(set);
  }
  set.append(new Element('nvpair', { id: pairIdOf(written), name, value }));
}

/** Receives the CIB events that concern the attribute manager. */
export interface StatusWatcher {
  /** A client other than the daemons has changed the nodes or their status. */
  overwritten(by: string): void;
  /** The `alerts` section, initially and after each change. */
  alerts(section: Element | undefined): void;
  /** The CIB manager has exited. */
  closed(): void;
}

/** The attribute manager's connection to the local CIB. */
export class StatusSection {
  private opened: Promise<LiveClient> | undefined;

  constructor(private readonly open: () => Promise<LiveClient>) {}

  /** @throws CibError */
  async watch({ overwritten, alerts, closed }: StatusWatcher): Promise<void> {
    const client = await this.client();
    const read = async () => {
      const { output } = await client
        .call({ operation: 'query', section: 'alerts' })
        .catch(() => ({ output: undefined }));
      alerts(output);
    };
    await client.subscribe(
      (change) => {
        if (touches(change.patch, [ALERTS])) void read();
        if (!isFromDaemon(change) && touches(change.patch, ATTRIBUTE_SECTIONS)) overwritten(change.client);
      },
      { parts: [ALERTS, ...ATTRIBUTE_SECTIONS], skipsRoutine: true },
    );
    client.onClosed(closed);
    await read();
  }

  /** @throws CibError */
  async write(write: Write): Promise<void> {
    await (await this.client()).call(writeRequest(write));
  }

  /** The configured spelling of a remote or guest node's name. */
  async findRemote(node: string): Promise<string | undefined> {
    const client = await this.client();
    for (const [xpath, attribute] of REMOTE_NAMES) {
      const found = await findElements(client, xpath, true);
      const name = found.map((element) => element.get(attribute) ?? '').find((name) => isSameName(name, node));
      if (name !== undefined) return name;
    }
    return undefined;
  }

  private client(): Promise<LiveClient> {
    if (this.opened) return this.opened;
    const opened = this.open();
    this.opened = opened;
    opened.catch(() => {
      this.opened = undefined;
    });
    return opened;
  }
}
