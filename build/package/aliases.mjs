/**
 * Alias packages: nearly empty packages with the names of those that metronome replaces. `Provides` is not enough,
 * because apt prefers a real package, and Ansible, Puppet, Salt and sos look for an installed one.
 */
import { shellScript } from './contents.mjs';

/** Higher than any distribution's, so that no upgrade replaces an alias with the real package. */
export const EPOCH = 99;

/** The replaced packages, each with the version whose interface metronome implements and with its systemd units. */
const REPLACED = [
  { name: 'pacemaker', version: '3.0.2', units: ['pacemaker'] },
  { name: 'pacemaker-cli-utils', rpmName: 'pacemaker-cli', version: '3.0.2', units: ['crm_mon'] },
  { name: 'pacemaker-remote', version: '3.0.2', units: ['pacemaker_remote'] },
  { name: 'crmsh', version: '5.0.0', units: [] },
  { name: 'pcs', version: '0.12.3', units: ['pcsd', 'pcsd-ruby'] },
  { name: 'ldirectord', version: '4.12.0', debEpoch: '1:', units: ['ldirectord'] },
];

export const DEB_ALIASES = REPLACED;
export const RPM_ALIASES = REPLACED.map((alias) => ({ ...alias, name: alias.rpmName ?? alias.name }));

export const aliasSummary = ({ name }) => `alias that lets metronome stand in for ${name}`;
export const aliasDescription = ({ name }) => `The commands of ${name} come from the metronome package. This package
only answers for the name, for package managers and configuration management.`;

/** So that `./metronome*.deb` and `./metronome*.rpm` match the aliases too. */
export const aliasFileName = ({ name, version }) => `metronome-as-${name}-${version}`;

/** The only file of an alias. Its install script uses it to distinguish an earlier alias from the real package. */
export const aliasMarker = ({ name }) => ({ path: `share/metronome-aliases/${name}`, content: `${name}\n` });

/** @param isUpgrade a shell condition */
export const beforeAliasInstall = (alias, isUpgrade) =>
  shellScript(
    `if ${isUpgrade} && [ ! -e /usr/${aliasMarker(alias).path} ]; then stop_replaced ${alias.units.join(' ')}; fi`,
  );
