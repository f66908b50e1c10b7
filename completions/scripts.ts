/**
 * The completion scripts of crm and the tools. Each passes the line to a program, whose reply is described in
 * `shell/complete/outer-shell.ts`. Candidates from the CIB and the disk are untrusted, so no script evaluates them.
 */

/** crmsh's `--compgen` takes the cursor's position first. The line ends at the cursor, so it is not used. */
const completerOf = (name: string): string => (name === 'crm' ? 'crm --compgen 0' : `metronome complete ${name}`);

const functionOf = (name: string): string => `_metronome_${name.replaceAll('-', '_')}`;

const bashScript = (name: string): string => `# bash completion for ${name}
${functionOf(name)}() {
  local -a reply
  mapfile -t reply < <(${completerOf(name)} "\${COMP_LINE:0:COMP_POINT}" bash "$2" 2>/dev/null)
  COMPREPLY=("\${reply[@]:1}")
  if [[ \${reply[0]-} == open ]]; then compopt -o nospace; fi
}
complete -F ${functionOf(name)} ${name}
`;

const zshScript = (name: string): string => `#compdef ${name}
local line="\${(j: :)words[1,CURRENT-1]} $QIPREFIX$PREFIX"
local -a found suffix
found=(\${(f)"$(${completerOf(name)} "$line" zsh 2>/dev/null)"})
[[ $found[1] == open ]] && suffix=(-S '')
compset -P '*[:=/]'
compadd "\${suffix[@]}" -- $found[2,-1]
`;

const fishScript = (name: string): string => `function _${functionOf(name)}
  set -l line (commandline -cp)
  ${completerOf(name)} "$line" fish 2>/dev/null
end
complete -c ${name} -f -a '(_${functionOf(name)})'
`;

/** The scripts of a command, by their paths below the share directory. */
export const completionScripts = (name: string): Record<string, string> => ({
  [`bash-completion/completions/${name}`]: bashScript(name),
  [`zsh/site-functions/_${name}`]: zshScript(name),
  [`fish/vendor_completions.d/${name}.fish`]: fishScript(name),
});
