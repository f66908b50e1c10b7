/** The formats in which fence devices name their targets. */

/** Parses a host map such as `node1:1;node2:2,3`. Spaces and `=` are separators too. A backslash escapes. */
export function readAliases(map = ''): ReadonlyMap<string, string> {
  const pairs = (map.match(/(?:\\.|[^;\s])+/g) ?? []).flatMap((mapping) => {
    const [, node, port] = /^([^:=]+)[:=](.+)$/.exec(mapping) ?? [];
    return node === undefined || port === undefined
      ? []
      : [[node.toLowerCase(), port.replace(/\\(.)/g, '$1')] as const];
  });
  return new Map(pairs);
}

/** The names in `pcmk_host_list` or the output of `list`, without the power states that some agents add. */
export function readTargets(text: string): string[] {
  return text
    .split(/\n|\\n/)
    .filter((line) => !/invalid|variable/.test(line))
    .flatMap((line) => line.split(/[\s,;]+/))
    .filter((entry) => entry !== '' && !/^(?:on|off)$/i.test(entry));
}

/**
 * The targets that such a list matches. As in Pacemaker, `node1:running` names `node1`. The whole entry counts too,
 * because `pcmk_host_map` may name a port such as `1:3`.
 */
export const matchedTargets = (text: string): string[] => [
  ...new Set(readTargets(text).flatMap((entry) => [entry, ...readTargets(entry.replace(/[^\w.-].*/, ''))])),
];
