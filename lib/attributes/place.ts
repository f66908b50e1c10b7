import { sectionPath } from '../../cib/document/sections.js';
import { CibError } from '../../cib/result/error.js';
import { unusedId } from '../../cib/view/view.js';
import { Element } from '../../cib/xml/element.js';
import { sanitizeId } from '../../cib/xml/name.js';
import { xpathLiteral } from '../../cib/xpath/literal.js';

/** Identifies the attribute sets to work on. */
export interface AttributeLocation {
  /** Section of the CIB, or `tickets`. */
  readonly section: string;
  /** Used only in the sections `nodes` and `status`. */
  readonly nodeId?: string | undefined;
  /** The node is a remote or guest node. */
  readonly remote?: boolean;
  readonly setType?: 'utilization' | undefined;
  /** Restricts the location to this set. */
  readonly setId?: string | undefined;
}

/** Selects nvpairs in a location; all of them if both fields are absent. */
export interface Selection {
  readonly id?: string | undefined;
  readonly name?: string | undefined;
}

const DEFAULTS = new Set(['op_defaults', 'rsc_defaults']);

const isClusterWide = ({ section }: AttributeLocation): boolean =>
  section === 'crm_config' || section === 'tickets' || DEFAULTS.has(section);

/** The section to use in a CIB request. */
export const sectionOf = ({ section }: AttributeLocation): string => (section === 'tickets' ? 'status' : section);

/**
 * The XPath of the selected nvpairs.
 * @throws CibError `ENOMSG` for an unknown section, `EINVAL` for a missing node
 */
export function attributesPath(place: AttributeLocation, { id, name }: Selection): string {
  if (!isClusterWide(place) && place.nodeId === undefined) throw new CibError('EINVAL');
  const base = sectionPath(sectionOf(place));
  if (base === undefined) throw new CibError('ENOMSG');
  const conditions = [
    ...(id === undefined ? [] : [`@id=${xpathLiteral(id)}`]),
    ...(name === undefined ? [] : [`@name=${xpathLiteral(name)}`]),
  ];
  const where = conditions.length > 0 ? `[${conditions.join(' and ')}]` : '';
  return `${base}${ownerPath(place)}//${setElement(place)}${idPath(place.setId)}//nvpair${where}`;
}

/** XPath of the configured node or section that has the sets; undefined for the status. */
export function configuredOwnerPath(place: AttributeLocation): string | undefined {
  if (place.section === 'nodes') return `${sectionPath('nodes')}/node${idPath(place.nodeId)}`;
  return place.section === 'crm_config' || DEFAULTS.has(place.section) ? sectionPath(place.section) : undefined;
}

function ownerPath({ section, nodeId, ...place }: AttributeLocation): string {
  if (section === 'tickets') return '//tickets';
  if (isClusterWide({ section, ...place })) return '';
  return `//${section === 'status' ? 'node_state' : 'node'}${idPath(nodeId)}`;
}

const idPath = (id: string | undefined): string => (id === undefined ? '' : `[@id=${xpathLiteral(id)}]`);

export function setElement({ section, setType }: AttributeLocation): string {
  if (section === 'crm_config') return 'cluster_property_set';
  if (DEFAULTS.has(section)) return 'meta_attributes';
  // Here a set id names the transient_attributes element, which holds sets of both types.
  if (section === 'status') return 'transient_attributes';
  return setType ?? 'instance_attributes';
}

/** The input of a modify request that creates an nvpair and its parent elements. */
export function newAttribute(
  place: AttributeLocation,
  pair: Selection & { readonly value: string },
  chosen?: { id: string; score?: string },
  existing: readonly Element[] = [],
): Element {
  const { section, nodeId, remote, setType = 'instance_attributes' } = place;
  const setId = chosen?.id ?? place.setId ?? defaultSetId(place);
  const generatedId = sanitizeId(`${setId}-${pair.name}`);
  // Instances of clones have colons in their names, and the schema allows none in ids of the configuration.
  const id = pair.id ?? unusedId(existing, section === 'status' ? generatedId : generatedId.replaceAll(':', '.'));
  const nvpair = new Element('nvpair', { id, name: pair.name ?? id, value: pair.value });
  const set = (name: string) => new Element(name, chosen ?? { id: setId }, [nvpair]);
  if (section === 'tickets') {
    return new Element('status', {}, [new Element('tickets', {}, [set(setType)])]);
  }
  if (section === 'nodes' && nodeId !== undefined) {
    if (!remote) return new Element('node', { id: nodeId }, [set(setType)]);
    const node = new Element('node', { type: 'remote', id: nodeId, uname: nodeId }, [set(setType)]);
    return new Element('nodes', {}, [node]);
  }
  if (section === 'status' && nodeId !== undefined) {
    const transient = new Element('transient_attributes', { id: nodeId }, [set(setType)]);
    return new Element('node_state', { id: nodeId }, [transient]);
  }
  return new Element(section, {}, [set(section === 'crm_config' ? 'cluster_property_set' : 'meta_attributes')]);
}

export function defaultSetId({ section, nodeId, setType }: AttributeLocation): string {
  if (section === 'crm_config') return 'cib-bootstrap-options';
  if (section === 'tickets') return 'status-tickets';
  if (section !== 'nodes' && section !== 'status') return `${section}-options`;
  return [section, nodeId, ...(setType === undefined ? [] : [setType])].join('-');
}
