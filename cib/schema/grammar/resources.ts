import type { Version } from '../versions.js';
import { CONTAINER } from './bundle.js';
import { MEMBER, nvset, type Refusal, refuse } from './nvset.js';
import { OPERATIONS } from './operations.js';
import { REFUSED_RESOURCE_META } from './options.js';
import {
  any,
  attribute,
  between,
  choice,
  define,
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
  until,
  words,
} from './pattern.js';

export const REFUSED_PRIMITIVE_META: readonly Refusal[] = [
  ...refuse({ from: '3.0', to: '3.10' }, 'isolation', 'isolation-host', 'isolation-instance', 'isolation-wrapper'),
  ...REFUSED_RESOURCE_META,
];

/** Old spellings of fence device parameters; only schema 3.0 rejects them. */
const REFUSED_PARAMETERS = refuse(
  { from: '3.0', to: '3.0' },
  'pcmk_arg_map',
  'pcmk_list_cmd',
  'pcmk_monitor_cmd',
  'pcmk_off_cmd',
  'pcmk_on_cmd',
  'pcmk_reboot_cmd',
  'pcmk_status_cmd',
);

/** The resource agent. Templates could not use the newer standards before 2.7. */
function agent(newerSince: Version): Pattern {
  const standards = words(
    'lsb',
    'heartbeat',
    'stonith',
    until('3.10', 'upstart'),
    since(newerSince, 'service'),
    since(newerSince, 'systemd'),
    between(newerSince, '3.10', 'nagios'),
  );
  return group(
    choice(group(attribute('class', words('ocf')), attribute('provider')), attribute('class', standards)),
    attribute('type'),
  );
}

/** Attribute sets of a group, clone or bundle. */
const sets = any(choice(nvset('meta_attributes', MEMBER, REFUSED_RESOURCE_META), nvset('instance_attributes', MEMBER)));

/**
 * A primitive or template. The patterns for 3.10 and 4.0 accept the same documents. Both are needed because we print
 * libxml2's error messages, which differ between them.
 */
function resource(name: string, ...identity: Pattern[]): Pattern {
  const body = [
    any(
      choice(
        nvset('meta_attributes', MEMBER, REFUSED_PRIMITIVE_META),
        nvset('instance_attributes', MEMBER, REFUSED_PARAMETERS),
        since('1.2', nvset('utilization', MEMBER)),
      ),
    ),
    OPERATIONS,
  ];
  const head = [attribute('id', ID), ...identity, may('description')];
  return element(name, until('3.10', interleave(...head, ...body)), since('4.0', group(...head, interleave(...body))));
}

const PRIMITIVE = define('primitive', () =>
  resource('primitive', choice(agent('1.2'), since('1.2', attribute('template', IDREF)))),
);

const TEMPLATE = resource('template', agent('2.7'));

const GROUP = define('group', () =>
  element('group', attribute('id', ID), may('description'), interleave(sets, some(PRIMITIVE))),
);

const cloneElement = (name: string): Pattern =>
  element(name, attribute('id', ID), may('description'), interleave(sets, choice(PRIMITIVE, GROUP)));

const BUNDLE = element(
  'bundle',
  attribute('id', ID),
  may('description'),
  interleave(sets, ...CONTAINER, optional(PRIMITIVE)),
);

export const RESOURCES: Pattern = element(
  'resources',
  any(
    choice(
      PRIMITIVE,
      since('1.2', TEMPLATE),
      GROUP,
      cloneElement('clone'),
      until('3.10', cloneElement('master')),
      since('2.8', BUNDLE),
    ),
  ),
);
