/** The configuration that the steps edit. Services prefer the nodes in a fixed order. */

export const NODES = ['node1', 'node2', 'node3'];
export const SHAPES = ['primitive', 'member', 'clone', 'promotable'] as const;
export const TICKET = 'site';

export interface Service {
  id: string;
  /** A `member` belongs to the one group. */
  shape: (typeof SHAPES)[number];
  readonly preferred: readonly string[];
  readonly meta: Record<string, string>;
  readonly cloneMeta: Record<string, string>;
  readonly onFail: Record<string, string>;
  /** The value of `resource-discovery`, by node. */
  bans: Record<string, string>;
  setting: number;
  /** It avoids the nodes whose attribute `uplink` is `down`. */
  readonly needsUplink: boolean;
  readonly needsTicket: boolean;
  /** It avoids a node from a time on. */
  curfew?: { readonly node: string; readonly from: string };
}

export interface Relation {
  readonly kind: 'with' | 'after';
  readonly first: Service;
  readonly next: Service;
}

export const isCloned = ({ shape }: Service): boolean => shape === 'clone' || shape === 'promotable';

export const isUnique = (service: Service): boolean =>
  isCloned(service) && service.cloneMeta['globally-unique'] === 'true';

export function topOf(service: Service): string {
  if (isCloned(service)) return `${service.id}-clone`;
  return service.shape === 'member' ? 'group' : service.id;
}

function pairs(tag: string, owner: string, values: Readonly<Record<string, string | number>>): string {
  const inner = Object.entries(values).map(
    ([name, value]) => `<nvpair id="${owner}-${tag}-${name}" name="${name}" value="${value}"/>`,
  );
  return `<${tag} id="${owner}-${tag}">${inner.join('')}</${tag}>`;
}

function resourceXml(service: Service): string {
  const { id, shape, onFail, meta, cloneMeta, setting } = service;
  const operation = (name: string, interval: string, more = ''): string => {
    const policy = onFail[name] ? ` on-fail="${onFail[name]}"` : '';
    return `<op id="${id}-${name}-${interval}" name="${name}" interval="${interval}" timeout="20s"${more}${policy}/>`;
  };
  const operations = [operation('monitor', '2s'), operation('stop', '0s')];
  if (shape === 'promotable') operations.push(operation('monitor', '1900ms', ' role="Promoted"'));
  const primitive = `<primitive id="${id}" class="ocf" provider="test" type="Witness">
    <operations>${operations.join('')}</operations>${pairs('instance_attributes', id, { setting })}
    ${pairs('meta_attributes', id, isCloned(service) ? {} : meta)}</primitive>`;
  if (!isCloned(service)) return primitive;
  const settings = { ...meta, ...cloneMeta, promotable: String(shape === 'promotable') };
  return `<clone id="${topOf(service)}">${primitive}${pairs('meta_attributes', topOf(service), settings)}</clone>`;
}

function constraintsOf(service: Service, rank: number): string[] {
  const { id, shape, preferred, bans, curfew } = service;
  const resource = `rsc="${topOf(service)}"`;
  const found = preferred.map((node, place) => {
    const head = `<rsc_location id="${id}-${node}" ${resource} node="${node}"`;
    const score = 100 - 20 * place + ((rank * place * place) % 7);
    if (bans[node]) return `${head} score="-INFINITY" resource-discovery="${bans[node]}"/>`;
    if (shape === 'clone') return '';
    return `${head} score="${score}"${shape === 'promotable' ? ' role="Promoted"' : ''}/>`;
  });
  const avoid = (name: string, attribute: string, value: string, more = ''): string =>
    `<rsc_location id="${id}-${name}" ${resource}><rule id="${id}-${name}-rule" score="-INFINITY" boolean-op="and">
      <expression id="${id}-${name}-test" attribute="${attribute}" operation="eq" value="${value}"/>${more}
    </rule></rsc_location>`;
  if (service.needsUplink) found.push(avoid('uplink', 'uplink', 'down'));
  if (curfew) {
    const date = `<date_expression id="${id}-curfew-date" operation="gt" start="${curfew.from}"/>`;
    found.push(avoid('curfew', '#uname', curfew.node, date));
  }
  if (service.needsTicket)
    found.push(`<rsc_ticket id="${id}-ticket" ${resource} ticket="${TICKET}" loss-policy="stop"/>`);
  return found;
}

function relationXml({ kind, first, next }: Relation, index: number): string {
  const [role, action] = first.shape === 'promotable' ? ['Promoted', 'promote'] : ['Started', 'start'];
  const id = `relation-${index}`;
  const primary = topOf(first);
  const dependent = topOf(next);
  if (primary === dependent) return '';
  return kind === 'after'
    ? `<rsc_order id="${id}" first="${primary}" first-action="${action}" then="${dependent}" then-action="start"/>`
    : `<rsc_colocation id="${id}" rsc="${dependent}" with-rsc="${primary}" with-rsc-role="${role}" score="INFINITY"/>`;
}

/** The `resources` and `constraints` sections. */
export function sectionsXml(services: readonly Service[], relations: readonly Relation[], records: string): string {
  const xmlOf = (isMember: boolean): string =>
    services.flatMap((each) => ((each.shape === 'member') === isMember ? resourceXml(each) : [])).join('');
  const device = pairs('instance_attributes', 'power', { records, pcmk_host_list: NODES.join(' ') });
  const constraints = [
    ...services.flatMap(constraintsOf),
    ...relations.filter(({ first, next }) => services.includes(first) && services.includes(next)).map(relationXml),
  ];
  return `<resources><primitive id="power" class="stonith" type="fence_witness">${device}</primitive>${xmlOf(false)}
    ${xmlOf(true) && `<group id="group">${xmlOf(true)}</group>`}</resources>
    <constraints>${constraints.join('')}</constraints>`;
}
