import { sectionPath } from '../../cib/document/sections.js';
import { CibError } from '../../cib/result/error.js';
import { Element } from '../../cib/xml/element.js';
import { sanitizeId } from '../../cib/xml/name.js';
import { xpathLiteral } from '../../cib/xpath/literal.js';

/** Which set of name-value pairs is meant. */
export interface AttributeLocation {
  /** Section of the CIB, or `tickets`. */
  readonly section: string;
  /** Id of the node whose attributes are meant; has a meaning in `nodes` and `status` only. */
  readonly nodeId?: string | undefined;
  /** The node is a remote or guest node. */
  readonly remote?: boolean;
  readonly setType?: 'utilization' | undefined;
  /** Only the set of this id. */
  readonly setId?: string | undefined;
}

/** Which pairs of a place; all of them if neither is given. */
export interface Selection {
  readonly id?: string | undefined;
  readonly name?: string | undefined;
}

const DEFAULTS = new Set(['op_defaults', 'rsc_defaults']);

/** Is there one such set for the whole cluster, not one for each node? */
const isClusterWide = ({ section }: AttributeLocation): boolean =>
  section === 'crm_config' || section === 'tickets' || DEFAULTS.has(section);

/** Section that a request for a place names. */
export const sectionOf = ({ section }: AttributeLocation): string => (section === 'tickets' ? 'status' : section);

/**
 * XPath of pairs in a place.
 * @throws CibError `ENOMSG` if there is no such section, `EINVAL` if a node is needed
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

/** A pair that is not there yet, in the elements that are to hold it: the input of a modify request. */
export function newAttribute(
  place: AttributeLocation,
  pair: Selection & { readonly value: string },
  chosen?: { id: string; score?: string },
): Element {
  const { section, nodeId, remote, setType = 'instance_attributes' } = place;
  const setId = chosen?.id ?? place.setId ?? defaultSetId(place);
  const made = sanitizeId(`${setId}-${pair.name}`);
  // Instances of clones have colons in their names, and the schema allows none in ids of the configuration.
  const id = pair.id ?? (section === 'status' ? made : made.replaceAll(':', '.'));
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
