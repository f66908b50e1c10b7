import type { SshSettings } from '../hosts/ssh.js';
import { nodeFile } from '../os/lab.js';
import { Lab } from './lab.js';

/** The nodes of a lab need no ssh: they are on this host. */
export function insideLab(env: SshSettings['env']): Pick<SshSettings, 'inside' | 'place'> {
  const { METRONOME_LAB: directory, METRONOME_DIR: nodeDirectory } = env;
  const lab = directory && nodeDirectory ? new Lab(directory, env) : undefined;
  if (!lab?.layout.exists) return {};
  return {
    inside: (host, line) => lab.reach(host, line),
    place: (host, path) => nodeFile(lab.layout.environment(host, env), path),
  };
}
