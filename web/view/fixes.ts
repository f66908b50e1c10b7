/** The fixes of the health check that the page can preview, as arguments of pcs. Words that need quotes do not match. */
const FIXES: readonly (readonly [crm: RegExp, pcs: string])[] = [
  [/^configure property ([\w-]+=\w+)$/, 'property set $1'],
  [/^configure rsc_defaults ([\w-]+=\w+)$/, 'resource defaults update $1'],
  [/^configure delete (cli-[\w.-]+)$/, 'constraint delete $1'],
  [/^resource cleanup ([\w.:-]+) ([\w.-]+)$/, 'resource cleanup $1 node=$2'],
  [/^resource meta ([\w.-]+) set ([\w-]+) (\w+)$/, 'resource meta $1 $2=$3'],
  [/^node online ([\w.-]+)$/, 'node unstandby $1'],
  [/^node ready ([\w.-]+)$/, 'node unmaintenance $1'],
];

/** @returns undefined if the fix needs a shell on a node */
export function pcsLineOf(fix: string): string | undefined {
  const line = fix.replace(/^m?crm /, '');
  const [pattern, replacement] = FIXES.find(([crm]) => crm.test(line)) ?? [];
  return pattern && replacement && line.replace(pattern, replacement);
}
