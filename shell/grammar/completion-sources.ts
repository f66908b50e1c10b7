import type { Element } from '../../cib/xml/element.js';
import type { Session } from '../session.js';
import type { Candidate } from './expectation.js';

/** The data for completion: the current CIB, agents and files. Each list is computed on demand. */
export interface CompletionSources {
  readonly session: Session;
  /** Ids of configured objects; of one kind (`primitive`, `location` …) or all. */
  ids(...kinds: readonly string[]): readonly string[];
  /** Resources of any kind; `free` ones are in no group, clone or bundle. */
  resources(free?: boolean): readonly string[];
  /** The ids of the objects that match a predicate; for nodes, their names. */
  idsWhere(predicate: (element: Element) => boolean): readonly string[];
  nodes(): readonly string[];
  /** Fence devices. */
  devices(): readonly string[];
  /** The names of node attributes or utilization attributes. */
  nodeAttributes(set: 'instance_attributes' | 'utilization'): readonly string[];
  /** Tickets that constraints name. */
  tickets(): readonly string[];
  /** The known attribute names for a set type: properties, meta attributes, operation attributes. */
  attributes(set: string): readonly Candidate[];
  /** Values an attribute may take, if they can be listed. */
  values(set: string, name: string): readonly Candidate[];
  /** The operations of the agent that the command refers to. */
  operations(): readonly Candidate[];
  /** Resource agents, `class:provider:type`. */
  agents(partial: string): readonly string[];
  shadows(): readonly string[];
  /** Paths that may complete `partial`; directories end in a slash. */
  files(partial: string): readonly string[];
}
