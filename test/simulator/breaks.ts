/** A replacement in a compiled file. */
export interface Edit {
  readonly file: string;
  readonly from: string;
  readonly to: string;
}

/** A mutant: the code with one safeguard removed. The simulator has to find them all. */
export interface Break extends Edit {
  readonly name: string;
  /** Which simulation finds it. */
  readonly story: 'engine' | 'cib' | 'stack';
  /** Further edits, where a fix has several parts. */
  readonly also?: readonly Edit[];
  /** Found within a few seeds, so that `npm test` tries it. */
  readonly isQuick?: boolean;
  /** The search starts after so many seeds, which are known to miss it. A stale count only costs time. */
  readonly skipsSeeds?: number;
}

const CONTROLLER = 'daemon/controller';
const TOTEM = 'daemon/membership/totem';
const REPLICATION = 'daemon/cib/replication';

export const BREAKS: readonly Break[] = [
  {
    name: "a former DC's writes reach the CIB",
    story: 'stack',
    file: `${CONTROLLER}/term.js`,
    from: '[guard, ...requests]',
    to: 'requests',
  },
  {
    name: 'replies and orders of a former term are accepted',
    story: 'stack',
    file: `${CONTROLLER}/core.js`,
    from: '!isStale(event, this)',
    to: 'true',
  },
  {
    name: 'only the DC remembers a fencing result',
    skipsSeeds: 23,
    story: 'stack',
    isQuick: true,
    file: `${CONTROLLER}/core.js`,
    from: 'this.ledger.markFenced(action.target)',
    to: 'this.dc && this.ledger.markFenced(action.target)',
  },
  {
    name: 'a partition that only one side has seen is not replayed',
    skipsSeeds: 28,
    story: 'stack',
    isQuick: true,
    file: 'daemon/clients/membership/absences.js',
    from: 'return isAcquainted',
    to: 'return false',
  },
  {
    name: 'a node joins while it is being fenced',
    story: 'stack',
    file: `${CONTROLLER}/dc/integration.js`,
    from: '!this.isBeingFenced(node)',
    to: 'true',
  },
  {
    name: 'the loss of a pending node starts no transition',
    skipsSeeds: 8,
    isQuick: true,
    story: 'stack',
    file: `${CONTROLLER}/dc/dc.js`,
    from: "this.recalculate('Node state change');",
    to: '',
  },
  {
    name: 'an unknown name is taken for a remote node',
    skipsSeeds: 5,
    story: 'stack',
    isQuick: true,
    file: `${CONTROLLER}/fencing-ledger.js`,
    from: 'this.nodes.registry.resolve(name)',
    to: "this.nodes.registry.resolve(name) ?? { id: name, name, kind: 'remote' }",
    also: [{ file: `${CONTROLLER}/dc/records.js`, from: '...shadows,', to: '' }],
  },
  {
    name: 'the scheduler is not asked again after it has died',
    story: 'stack',
    file: `${CONTROLLER}/dc/calculation.js`,
    from: 'this.notBefore = this.host.now + RETRY_INTERVAL_MS * this.failures++;',
    to: 'this.notBefore = this.host.now + 900_000;',
  },
  {
    ...{ name: 'nothing is sent again', story: 'engine', file: `${TOTEM}/ordering.js` },
    ...{ from: 'if (packet && packets.length < this.settings.maxMessages)', to: 'if (packet && packets.length < 0)' },
  },
  {
    ...{ name: 'packets are forgotten that others may lack', story: 'engine', file: `${TOTEM}/ordering.js` },
    ...{ from: 'this.release(Math.min(this.lastAru, token.aru, this.delivered))', to: 'this.release(this.delivered)' },
  },
  {
    ...{ name: 'members of a new ring do not exchange old packets', story: 'engine', file: `${TOTEM}/recovery.js` },
    ...{ from: 'new Map(old.between(low, high).map((packet) => [packet.seq, packet]))', to: 'new Map()' },
  },
  {
    ...{ name: 'packets of lost nodes are delivered behind a gap', story: 'engine', file: `${TOTEM}/ordering.js` },
    ...{ from: 'if (packet && together.has(packet.from))', to: 'if (packet)' },
  },
  {
    ...{ name: 'the rest of a message goes to the next ring alone', story: 'engine', file: `${TOTEM}/ring.js` },
    ...{ from: 'this.stream.restart();', to: '' },
  },
  {
    ...{ name: 'who was apart counts as having come along', story: 'engine', file: 'daemon/membership/groups.js' },
    ...{ from: 'const isKnown = (member) => together.has(member.node) &&', to: 'const isKnown = (member) =>' },
  },
  {
    ...{ name: 'a vote is counted twice', story: 'engine', file: 'daemon/membership/quorum.js' },
    ...{
      from: 'voters.reduce((sum, { votes }) => sum + votes, 0)',
      to: 'voters.reduce((sum, { votes }) => sum + votes, 1)',
    },
  },
  {
    ...{ name: 'a change is acknowledged when one node has it', story: 'cib', file: `${REPLICATION}/replication.js` },
    ...{ from: 'sequences[needed - 1] ?? 0', to: 'sequences[0] ?? 0' },
  },
  {
    ...{ name: 'a change is acknowledged before it is on disk', story: 'cib', file: 'daemon/cib/store/journal.js' },
    ...{ from: 'await this.file.sync();', to: '' },
  },
  {
    name: 'a change is sent again after a partition that only its node has seen',
    story: 'cib',
    file: `${REPLICATION}/replication.js`,
    from: 'this.returned.splice(0)',
    to: '[]',
  },
  {
    ...{ name: 'more changes win over later ones', story: 'cib', file: `${REPLICATION}/choose.js` },
    ...{ from: 'a.configurationTerm - b.configurationTerm ||', to: '' },
  },
  {
    ...{
      name: 'the configuration changes before the term is known',
      story: 'cib',
      file: `${REPLICATION}/replication.js`,
    },
    ...{ from: 'quorate, established }', to: 'quorate, established: true }' },
  },
  {
    ...{ name: 'a node without quorum changes the configuration', story: 'cib', file: `${REPLICATION}/replication.js` },
    ...{ from: 'term: this.term, ...this.presence', to: 'term: this.term, ...this.presence, quorate: true' },
  },
];
