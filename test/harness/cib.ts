/** Small CIBs, and parts of them, for tests. */

export interface Sections {
  readonly crm_config?: string;
  readonly nodes?: string;
  readonly resources?: string;
  readonly constraints?: string;
  /** The `rsc_defaults` and `op_defaults` elements. */
  readonly defaults?: string;
  readonly acls?: string;
  readonly status?: string;
}

/** XML of a CIB with these sections. */
export const cibWith = ({
  crm_config = '',
  nodes = '',
  resources = '',
  constraints = '',
  defaults = '',
  acls,
  status = '',
}: Sections): string =>
  `<cib validate-with="pacemaker-4.0" admin_epoch="0" epoch="1" num_updates="0"><configuration>
    <crm_config>${crm_config}</crm_config><nodes>${nodes}</nodes><resources>${resources}</resources>
    <constraints>${constraints}</constraints>${defaults}${acls === undefined ? '' : `<acls>${acls}</acls>`}</configuration><status>${status}</status></cib>`;

/** A primitive that needs no agent. */
export const primitive = (id: string, inside = '', attributes = ''): string =>
  `<primitive id="${id}" class="ocf" provider="pacemaker" type="Dummy" ${attributes}>${inside}</primitive>`;

export const nvpairs = (id: string, values: Readonly<Record<string, string | number>>): string =>
  Object.entries(values)
    .map(([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`)
    .join('');

/** A set of names and values. */
export const pairs = (block: string, id: string, values: Readonly<Record<string, string | number>>): string =>
  `<${block} id="${id}">${nvpairs(id, values)}</${block}>`;

export const meta = (id: string, values: Readonly<Record<string, string | number>>): string =>
  pairs('meta_attributes', `${id}-meta`, values);
