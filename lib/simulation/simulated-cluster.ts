import { resourceView, transientAttributes } from '../../cib/view/view.js';
import { unusedId } from '../../cib/view/write.js';
import { Element } from '../../cib/xml/element.js';
import { sanitizeId } from '../../cib/xml/name.js';
import { injectStatus, isAmbiguous } from './inject-status.js';

/** The value of `crm-debug-origin`. */
const ORIGIN = 'crm_simulate';

/** Applies simulated events to a CIB as a cluster would: it appends new elements, and raises the version. */
export class SimulatedCluster {
  private histories = new WeakMap<Element, Map<string, Element | undefined>>();
  private ambiguous = new WeakMap<Element, boolean>();

  /**
   * @param cib modified in place
   * @param now seconds since 1970 at which events take place
   * @param configureNodes nodes that come up without being configured are added to the configuration
   */
  constructor(
    readonly cib: Element,
    readonly now: number,
    private readonly configureNodes = false,
  ) {}

  /** Finds or creates a `node_state`. */
  nodeState(name: string, id?: string): Element {
    if (this.configureNodes) this.configureNode(name);
    const status = this.section(this.cib, 'status');
    for (const state of status.elements('node_state')) if (state.get('uname') === name) return state;
    const known = id ?? this.idOf(name);
    // An existing entry may lack the name.
    let state = known === undefined ? undefined : status.child('node_state', known);
    if (state) state.set('uname', name);
    else state = status.append(new Element('node_state', { ...(known !== undefined && { id: known }), uname: name }));
    this.touch();
    return state;
  }

  /** The element to edit before `commit`. A state with duplicate IDs is copied, since a merge treats those differently. */
  draft(state: Element): Element {
    let ambiguous = this.ambiguous.get(state);
    if (ambiguous === undefined) {
      ambiguous = isAmbiguous(state);
      this.ambiguous.set(state, ambiguous);
    }
    return ambiguous ? state.clone() : state;
  }

  commit(state: Element, draft: Element): void {
    if (draft !== state) injectStatus(state, draft);
    this.touch();
  }

  /** @param replace raises the version even if the state is unchanged */
  setOnline(
    state: Element,
    online: boolean,
    {
      member = online,
      origin = ORIGIN,
      replace = false,
    }: { member?: boolean; origin?: string; replace?: boolean } = {},
  ): void {
    const values = {
      in_ccm: String(member),
      crmd: online ? 'online' : 'offline',
      join: online ? 'member' : 'down',
      expected: online ? 'member' : 'down',
      'crm-debug-origin': origin,
    };
    const draft = replace ? state : this.draft(state);
    const changed = Object.entries(values).filter(([name, value]) => state.get(name) !== value);
    for (const [name, value] of changed) draft.set(name, value);
    if (replace || draft !== state || changed.length > 0) this.commit(state, draft);
  }

  /** Erases the history and the transient attributes of a node that went down. */
  forget(state: Element): void {
    for (const name of ['lrm', 'transient_attributes']) {
      const found = state.child(name);
      if (!found) continue;
      found.remove();
      this.histories.delete(state);
      this.touch();
    }
  }

  /** The history of a resource on a node. */
  history(state: Element, resource: string): Element | undefined {
    return this.historiesOf(state).get(resource);
  }

  addHistory(state: Element, resource: string, agent: Readonly<Record<string, string>>): Element {
    let lrm = state.child('lrm');
    lrm ??= state.append(new Element('lrm', { id: state.id ?? '' }));
    const list = this.section(lrm, 'lrm_resources');
    const history = list.append(new Element('lrm_resource', { id: resource, ...agent }));
    this.historiesOf(state).set(resource, history);
    return history;
  }

  /** A transient attribute of a node. */
  attribute(state: Element, name: string): string | undefined {
    return transientAttributes(state).usual(name);
  }

  setAttribute(state: Element, name: string, value: string): void {
    const id = state.id ?? '';
    const attributes = state.child('transient_attributes') ?? state.append(new Element('transient_attributes', { id }));
    const block =
      attributes.child('instance_attributes') ?? attributes.append(new Element('instance_attributes', { id }));
    const known = block.elements('nvpair').find((pair) => pair.get('name') === name);
    if (known) return void known.set('value', value);
    const pairId = unusedId([block], sanitizeId(`${block.id ?? 'nvpair'}-${name}`));
    block.append(new Element('nvpair', { id: pairId, name, value }));
  }

  setQuorum(value: string): void {
    if (this.cib.get('have-quorum') === value) return;
    this.cib.set('have-quorum', value);
    this.touch();
  }

  setOption(name: string, value: string): void {
    const section = this.section(this.section(this.cib, 'configuration'), 'crm_config');
    for (const pair of section.walk()) {
      if (pair.name !== 'nvpair' || pair.get('name') !== name) continue;
      if (pair.get('value') === value) return;
      pair.set('value', value);
      this.touchConfiguration();
      return;
    }
    const id = 'cib-bootstrap-options';
    const block =
      section.child('cluster_property_set', id) ?? section.append(new Element('cluster_property_set', { id }));
    block.append(new Element('nvpair', { id: sanitizeId(`${id}-${name}`), name, value }));
    this.touchConfiguration();
  }

  setTicket(id: string, name: 'granted' | 'standby', value: boolean): void {
    const tickets = this.section(this.section(this.cib, 'status'), 'tickets');
    const state = tickets.child('ticket_state', id) ?? tickets.append(new Element('ticket_state', { id }));
    if (state.get(name) === String(value)) return;
    state.set(name, String(value));
    this.touch();
  }

  /** Increments `num_updates`. */
  touch(): void {
    this.cib.set('num_updates', String(Number(this.cib.get('num_updates') ?? 0) + 1));
  }

  private touchConfiguration(): void {
    this.cib.set('epoch', String(Number(this.cib.get('epoch') ?? 0) + 1)).set('num_updates', '0');
  }

  private section(parent: Element, name: string): Element {
    return parent.child(name) ?? parent.append(new Element(name));
  }

  /** A duplicate ID maps to undefined. */
  private historiesOf(state: Element): Map<string, Element | undefined> {
    let known = this.histories.get(state);
    if (known) return known;
    known = new Map();
    for (const element of state.walk()) {
      const { id } = element;
      if (element.name === 'lrm_resource' && id !== undefined) known.set(id, known.has(id) ? undefined : element);
    }
    this.histories.set(state, known);
    return known;
  }

  private configureNode(name: string): void {
    for (const element of this.cib.walk()) if (element.name === 'node' && element.get('uname') === name) return;
    const nodes = this.section(this.section(this.cib, 'configuration'), 'nodes');
    nodes.append(new Element('node', { id: name, uname: name }));
    this.touchConfiguration();
  }

  /** Looks up a node's ID by name, ignoring case. A remote node's ID is its name. */
  private idOf(name: string): string | undefined {
    const matchesName = (text: string | undefined): boolean => text?.toLowerCase() === name.toLowerCase();
    const configuration = this.cib.child('configuration');
    for (const node of configuration?.child('nodes')?.elements('node') ?? []) {
      if (matchesName(node.get('uname')))
        return node.get('type')?.toLowerCase() === 'remote' ? node.get('uname') : node.id;
    }
    for (const primitive of configuration?.child('resources')?.elements('primitive') ?? []) {
      const found = resourceView(primitive).nodeName;
      if (matchesName(found)) return found;
    }
    return undefined;
  }
}
