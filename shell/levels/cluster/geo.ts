import { CibError } from '../../../cib/result/error.js';
import { initArbitrator, initGeo, joinGeo, parseClusters } from '../../../lib/setup/bootstrap/geo.js';
import { mapGrammar } from '../../grammar/argument.js';
import { type OptionTable, withOptions } from '../../grammar/options.js';
import { command } from '../../level.js';
import { DRY_RUN, hostEffect } from '../shared-options.js';
import { setupFor } from './host-engine.js';
import { AGENT, SETUP_OPTIONS } from './setup.js';

/** The commands for geo clusters. */

const CLUSTERS = {
  flags: ['-s', '--clusters'],
  value: 'DESC',
  summary: 'the sites: name=address, separated by commas or spaces',
} as const;
const NODE = {
  flags: ['-c', '--cluster-node'],
  value: 'HOST',
  nonEmpty: true,
  summary: 'a node of the existing geo cluster, as [USER@]HOST',
} as const;

const INIT = {
  ...SETUP_OPTIONS,
  dryRun: DRY_RUN,
  clusters: CLUSTERS,
  arbitrator: { flags: ['-a', '--arbitrator'], value: 'IP', nonEmpty: true, summary: 'address of the arbitrator' },
  tickets: { flags: ['-t', '--tickets'], value: 'LIST', summary: 'tickets to create, separated by commas or spaces' },
} as const satisfies OptionTable;

const required = (value: string | undefined, option: string): string => {
  if (value !== undefined && value !== '') return value;
  throw new CibError('EINVAL', `The ${option} argument is required.`);
};

export const GEO_INIT = command({
  name: 'geo_init',
  aliases: ['geo-init'],
  summary: 'Make this cluster a site of a geo cluster',
  help: `Creates the first site; the others join with \`geo_join\`.`,
  examples: ['geo_init -y --clusters paris=192.168.10.10,lyon=192.168.11.10 --tickets ticketA'],
  effect: hostEffect,
  grammar: mapGrammar(withOptions(INIT), ({ options }) => ({
    ...options,
    clusters: parseClusters(required(options.clusters, '--clusters')),
    tickets: (options.tickets ?? '').split(/[ ,;]+/).filter(Boolean),
  })),
  usageExitStatus: 2,
  skill: 'administrator',
  async run(request, session) {
    await initGeo(await setupFor(session, request), request);
  },
});

const JOIN = {
  ...SETUP_OPTIONS,
  dryRun: DRY_RUN,
  node: NODE,
  clusters: CLUSTERS,
  ...AGENT,
} as const satisfies OptionTable;

export const GEO_JOIN = command({
  name: 'geo_join',
  aliases: ['geo-join'],
  summary: 'Join this cluster to a geo cluster',
  examples: ['geo_join -y -c 192.168.10.10 --clusters paris=192.168.10.10,lyon=192.168.11.10'],
  effect: hostEffect,
  grammar: mapGrammar(withOptions(JOIN), ({ options }) => ({
    ...options,
    host: required(options.node, '--cluster-node'),
    clusters: parseClusters(required(options.clusters, '--clusters')),
  })),
  usageExitStatus: 2,
  skill: 'administrator',
  async run(request, session) {
    await joinGeo(await setupFor(session, request), request.host, request.clusters);
  },
});

const ARBITRATOR = { ...SETUP_OPTIONS, dryRun: DRY_RUN, node: NODE, ...AGENT } as const satisfies OptionTable;

export const GEO_INIT_ARBITRATOR = command({
  name: 'geo_init_arbitrator',
  aliases: ['geo-init-arbitrator'],
  summary: 'Make this node the arbitrator of a geo cluster',
  examples: ['geo_init_arbitrator -y -c 192.168.10.10'],
  effect: hostEffect,
  grammar: mapGrammar(withOptions(ARBITRATOR), ({ options }) => ({
    ...options,
    host: required(options.node, '--cluster-node'),
  })),
  usageExitStatus: 2,
  skill: 'administrator',
  async run(request, session) {
    await initArbitrator(await setupFor(session, request), request.host);
  },
});
