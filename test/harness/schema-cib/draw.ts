/** Random valid CIBs, generated from the schemas' patterns. Nothing here knows crm syntax. */
import { CIB } from '../../../cib/schema/grammar/cib.js';
import type { Pattern, Value } from '../../../cib/schema/grammar/pattern.js';
import { exists, wordsIn } from '../../../cib/schema/rng.js';
import type { Version } from '../../../cib/schema/versions.js';
import { Comment, Element } from '../../../cib/xml/element.js';
import type { Random } from '../../simulator/random.js';
import { link, UNRESOLVED } from './link.js';
import { COMMENTS, drawPairText, drawText, NODES } from './values.js';

export interface CibOptions {
  readonly version?: Version;
  /** The probability of odd text in a free value. With 0 there are no comments either. */
  readonly oddness?: number;
  /** The probability of each optional part. */
  readonly density?: number;
}

/** How often a repeated pattern occurs in an element, at least and at most. */
const REPEATS: Readonly<Record<string, readonly [number, number]>> = {
  nodes: [NODES.length, NODES.length],
  resources: [4, 7],
  constraints: [2, 7],
  acls: [1, 5],
  group: [1, 3],
  resource_set: [1, 3],
  operations: [1, 3],
  op: [0, 1],
  'fencing-topology': [0, 4],
};
/** The scheduler never sees such resources. */
const DROPPED_BY_UPGRADE = ['upstart', 'nagios', 'rkt'];
const MAX_RULE_DEPTH = 2;

/** The nodes n1 to n3 are online, fencing is off, and nothing runs yet. */
export function drawCib(random: Random, options: CibOptions = {}): Element {
  const {
    version = random.pick<Version>(['3.5', '3.9', '3.10', '4.0', '4.0']),
    oddness = random.pick([0, 0.1, 0.4]),
    density = random.pick([0.1, 0.2, 0.4]),
  } = options;
  const document = new Element('document');
  new Generator(random, { version, oddness, density }).fill(document, CIB);
  const configuration = document.child('cib')?.child('configuration') as Element;
  const status = new Element('status');
  for (const [at, node] of (configuration.child('nodes') as Element).elements().entries()) {
    const id = String(at + 1);
    const uname = NODES[at] as string;
    node.set('id', id).set('uname', uname);
    if (node.has('type')) node.set('type', 'member');
    const online = { in_ccm: 'true', crmd: 'online', join: 'member', expected: 'member' };
    status.append(new Element('node_state', { id, uname, ...online }));
  }
  const noFencing = new Element('nvpair', { id: 'no-fencing', name: 'stonith-enabled', value: 'false' });
  const properties = new Element('cluster_property_set', { id: 'cib-bootstrap-options' }, [noFencing]);
  configuration.child('crm_config')?.append(properties);
  link(random, configuration);
  const counters = { admin_epoch: '0', epoch: '1', num_updates: '0' };
  const attributes = { 'validate-with': `pacemaker-${version}`, ...counters, 'have-quorum': '1' };
  return new Element('cib', attributes, [configuration, status]);
}

const ruleDepth = (element: Element | null): number => (element?.name === 'rule' ? 1 + ruleDepth(element.parent) : 0);

const isIdRef = (pattern: Pattern | undefined): boolean =>
  pattern?.kind === 'ranged'
    ? isIdRef(pattern.of)
    : pattern?.kind === 'group'
      ? isIdRef(pattern.of[0])
      : pattern?.kind === 'attribute' && pattern.name === 'id-ref';

class Generator {
  private readonly ids = new Set<string>();

  constructor(
    private readonly random: Random,
    private readonly options: Required<CibOptions>,
  ) {}

  fill(into: Element, pattern: Pattern): void {
    if (pattern.kind === 'attribute') into.set(pattern.name, this.value(into, pattern.name, pattern.value));
    else if (pattern.kind === 'element') {
      const element = into.append(new Element(pattern.name));
      for (const part of pattern.content) this.fill(element, part);
      this.addComments(element);
    } else for (const part of this.partsOf(into, pattern)) this.fill(into, part);
  }

  private partsOf(into: Element, pattern: Pattern): readonly Pattern[] {
    const { random, options } = this;
    switch (pattern.kind) {
      case 'use':
        return [pattern.definition.pattern()];
      case 'ranged':
        return exists(pattern.range, options.version) ? [pattern.of] : [];
      case 'group':
        return pattern.of;
      case 'interleave':
        return random.shuffle(pattern.of);
      case 'choice':
        return [random.pick(pattern.of.flatMap((each) => Array<Pattern>(this.weight(into, each)).fill(each)))];
      case 'optional':
        return random.chance(isUsual(into, pattern.of[0]) ? 0.85 : options.density) ? pattern.of : [];
      case 'zeroOrMore':
      case 'oneOrMore': {
        const [least, most] = REPEATS[into.name] ?? [pattern.kind === 'oneOrMore' ? 1 : 0, 2];
        return Array.from({ length: least + random.below(most - least + 1) }, () => pattern.of).flat();
      }
      default:
        return [];
    }
  }

  /** Rare forms must not crowd out the usual ones, or every object would have one. */
  private weight(into: Element, pattern: Pattern): number {
    if (pattern.kind === 'ranged' && !exists(pattern.range, this.options.version)) return 0;
    if (pattern.kind === 'ranged' && 'name' in pattern.of && DROPPED_BY_UPGRADE.includes(pattern.of.name)) return 0;
    if (into.name === 'rule' && pattern.kind === 'use') return ruleDepth(into) < MAX_RULE_DEPTH ? 1 : 0;
    if (into.name === 'nvpair' && into.has('id') && pattern.kind === 'ranged') return 0;
    return isIdRef(pattern) || (into.name === 'rule' && pattern.kind === 'ranged') ? 1 : 8;
  }

  private value(element: Element, name: string, value: Value): string {
    const { random, options } = this;
    if (name === 'devices' || element.name === 'obj_ref') return UNRESOLVED;
    if (value.kind === 'ranged') {
      return this.value(element, name, exists(value.range, options.version) ? value.of : value.otherwise);
    }
    if (value.kind === 'exactly') return value.word;
    if (value.kind === 'words') {
      const words = [...wordsIn(value.words, options.version), ...(value.or ? ['0', '50', '200', '-50'] : [])];
      return random.pick(words.filter((word) => !DROPPED_BY_UPGRADE.includes(word)));
    }
    const type = value.kind === 'type' ? value.type : undefined;
    if (type === 'IDREF') return UNRESOLVED;
    if (type === 'boolean') return random.pick(['true', 'false']);
    if (name === 'id') return this.newId(element);
    return (element.name === 'nvpair' ? drawPairText : drawText)(random, element, name, options.oddness);
  }

  /** Ids do not sort in document order, and some look like those that an editor derives from another id. */
  private newId({ name }: Element): string {
    const { random, ids } = this;
    let id = `${name}${random.below(9) + 1}`;
    if (ids.size > 0 && random.chance(this.options.oddness / 4)) {
      id = `${random.pick([...ids])}-${random.pick(['rule', 'meta_attributes', 'instance_attributes'])}`;
    }
    while (ids.has(id)) id += random.below(10);
    ids.add(id);
    return id;
  }

  private addComments(element: Element): void {
    const { random } = this;
    if (!random.chance(this.options.oddness / 6)) return;
    for (let count = random.below(3); count >= 0; count--) {
      element.insert(new Comment(random.pick(COMMENTS)), random.below(element.children.length + 1));
    }
  }
}

/** Optional parts that most real configurations have. */
function isUsual({ name: owner }: Element, part: Pattern | undefined): boolean {
  if (owner === 'configuration' || owner === 'bundle') return true;
  if (owner === 'rule') return part?.kind === 'choice';
  const name = part && 'name' in part ? part.name : '';
  if (owner === 'rsc_colocation') return name === 'score';
  return ['value', 'timeout', 'operations', 'control-port'].includes(name);
}
