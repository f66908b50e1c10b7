/** The section and name of a pcs 0.9 option in the current syntax. */
type OptionTarget = readonly [section: 'link' | 'totem' | 'quorum', name: string];

const sameNames = (section: OptionTarget[0], ...names: readonly string[]): [string, OptionTarget][] =>
  names.map((name) => [`--${name}`, [section, name]]);

const OPTION_TARGETS: ReadonlyMap<string, OptionTarget> = new Map([
  ...sameNames('totem', 'token', 'token_coefficient', 'join', 'consensus', 'miss_count_const', 'fail_recv_const'),
  ...sameNames('quorum', 'wait_for_all', 'auto_tie_breaker', 'last_man_standing', 'last_man_standing_window'),
  ['--addr0', ['link', 'bindnetaddr']],
  ['--mcast0', ['link', 'mcastaddr']],
  ['--mcastport0', ['link', 'mcastport']],
  ['--ttl0', ['link', 'ttl']],
]);

/**
 * Translates `pcs cluster setup --name …` of pcs 0.9 to the current syntax.
 * @param argv the arguments after `pcs`
 * @returns undefined for any other command
 */
export function translateLegacySetup(argv: readonly string[]): readonly string[] | undefined {
  const rest: string[] = [];
  const sections: Record<OptionTarget[0], string[]> = { link: [], totem: [], quorum: [] };
  let name: string | undefined;
  let transport: string | undefined;
  let isUnencrypted = false;
  for (let at = 0; at < argv.length; at++) {
    const word = argv[at] as string;
    const [, option = '', attached] = /^(--\w+)(?:=(.*))?$/s.exec(word) ?? [];
    const value = (): string => attached ?? argv[++at] ?? '';
    const target = OPTION_TARGETS.get(option);
    if (target) sections[target[0]].push(`${target[1]}=${value()}`);
    else if (option === '--name') name = value();
    else if (option === '--transport') transport = value();
    else if (option === '--encryption') isUnencrypted = value() === '0';
    // --all is implied.
    else if (option !== '--all') rest.push(...(word.startsWith('-') ? [word] : withAddresses(word)));
  }
  const at = rest.indexOf('setup');
  if (name === undefined || at < 1 || rest[at - 1] !== 'cluster') return undefined;
  const transportWords = [
    ...withKeyword('link', sections.link),
    ...(isUnencrypted && transport === undefined ? ['crypto', 'cipher=none', 'hash=none'] : []),
  ];
  return [
    ...rest.toSpliced(at + 1, 0, name),
    ...(transport !== undefined || transportWords.length > 0
      ? ['transport', transport ?? 'knet', ...transportWords]
      : []),
    ...withKeyword('totem', sections.totem),
    ...withKeyword('quorum', sections.quorum),
  ];
}

const withKeyword = (word: string, pairs: readonly string[]): readonly string[] =>
  pairs.length > 0 ? [word, ...pairs] : [];

/** `node1,node1-backup`: a node on two networks. */
function withAddresses(node: string): string[] {
  const [name = '', ...others] = node.split(',');
  return others.length === 0 ? [node] : [name, ...[name, ...others].map((address) => `addr=${address}`)];
}
