import { SCHEMAS } from '../versions.js';
import { ACLS } from './acls.js';
import { ALERTS } from './alerts.js';
import { CONSTRAINTS } from './constraints.js';
import { MEMBER, nvset } from './nvset.js';
import { OPTIONS } from './options.js';
import {
  ANYTHING,
  any,
  attribute,
  BOOLEAN,
  COUNT,
  choice,
  element,
  group,
  ID,
  IDREF,
  interleave,
  may,
  optional,
  type Pattern,
  since,
  some,
  TEXT,
  type,
  until,
  valueUntil,
  words,
} from './pattern.js';
import { RESOURCES } from './resources.js';
import { SCORE } from './score.js';

const INDEX = valueUntil('3.10', type('positiveInteger'), type('positiveInteger', { maxInclusive: '9' }));
const DEVICES = type('string', { pattern: '[a-zA-Z0-9_.-]+(,[a-zA-Z0-9_.-]+)*' });

const level = element(
  'fencing-level',
  attribute('id', ID),
  choice(
    attribute('target'),
    attribute('target-pattern'),
    since('2.4', group(attribute('target-attribute'), attribute('target-value'))),
  ),
  attribute('index', INDEX),
  attribute('devices', DEVICES),
);

const FENCING: Pattern = element('fencing-topology', any(level));

const NODE_TYPES = words(until('2.10', 'normal'), 'member', until('3.10', 'ping'), since('1.3', 'remote'));

/** A node's id comes from the cluster layer, so it is not an XML ID. */
const node = element(
  'node',
  attribute('id'),
  attribute('uname'),
  until('1.0', attribute('type', NODE_TYPES)),
  since('1.2', may('type', NODE_TYPES)),
  may('description'),
  since('1.2', optional(SCORE)),
  any(choice(nvset('instance_attributes', MEMBER), since('1.2', nvset('utilization', MEMBER)))),
);

const NODES: Pattern = element('nodes', any(node));

/** Since 3.3, the members of a tag need not exist. */
const member = element('obj_ref', attribute('id', valueUntil('3.2', IDREF, TEXT)));

const TAGS: Pattern = element('tags', any(element('tag', attribute('id', ID), some(member))));

const configuration = element(
  'configuration',
  interleave(
    OPTIONS,
    NODES,
    RESOURCES,
    CONSTRAINTS,
    since('1.2', optional(FENCING)),
    since('1.2', optional(ACLS)),
    since('1.3', optional(TAGS)),
    since('2.5', optional(ALERTS)),
  ),
);

/** The whole document. The name in `validate-with` may be that of any known schema. */
export const CIB: Pattern = element(
  'cib',
  attribute('validate-with', words(...SCHEMAS)),
  attribute('admin_epoch', COUNT),
  attribute('epoch', COUNT),
  attribute('num_updates', COUNT),
  may('crm_feature_set'),
  may('remote-tls-port', COUNT),
  may('remote-clear-port', COUNT),
  may('have-quorum', BOOLEAN),
  may('dc-uuid'),
  may('cib-last-written'),
  may('no-quorum-panic', BOOLEAN),
  ...['update-origin', 'update-client', 'update-user', 'execution-date'].map((name) => since('1.2', may(name))),
  configuration,
  optional(element('status', ANYTHING)),
);
