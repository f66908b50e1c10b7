/** A user with sudo and an SSH agent, whose login shells are tcsh and fish, sets up hosts that refuse root. */
import t from 'tap';
import { buildPackage, waitForNodes } from '../harness/debian/cluster.js';
import { type DebianHosts, withDebianHosts } from '../harness/debian/hosts.js';
import { runStages, type Stage } from '../harness/debian/scenario.js';
import { PACKAGES } from './recovery/hosts.js';

const CRM = '/usr/local/sbin/crm';

/** Root owns alice's authorized_keys, and answers her key as a cloud image does. sudo's PATH lacks the tarball's. */
const PREPARE = `tar -xf metronome.tar; ./metronome-*/install.sh
echo 'alice ALL=(ALL) NOPASSWD: ALL' > /etc/sudoers.d/alice
echo 'Defaults secure_path=/usr/sbin:/usr/bin' >> /etc/sudoers.d/alice
mkdir ~alice/.ssh; ssh-keygen -y -f /run/key > ~alice/.ssh/authorized_keys
echo "command=\\"echo Please login as alice; exit 142\\" $(ssh-keygen -y -f /run/key)" > .ssh/authorized_keys
echo 'echo Welcome' | tee -a /etc/csh.cshrc > /etc/fish/conf.d/greeting.fish
ssh-agent -a /run/agent > /dev/null 2>&1; SSH_AUTH_SOCK=/run/agent ssh-add /run/key`;

const asAlice = (hosts: DebianHosts, host: string, line: string): Promise<string> =>
  hosts.run(host, `cd /; runuser -u alice -- env SHELL=/bin/sh SSH_AUTH_SOCK=/run/agent ${line}`);

const STAGES: Record<string, Stage> = {
  async 'init and join under sudo -E'(t, hosts) {
    const tarball = buildPackage('tar');
    const key = await hosts.run('node1', "ssh-keygen -q -t ed25519 -N '' -f /run/key; cat /run/key");
    await hosts.each(async (host) => {
      await hosts.upload(host, tarball, '/root/metronome.tar');
      await hosts.write(host, '/run/key', key, '600');
      await hosts.run(host, `useradd -m -s /usr/bin/${host === 'node1' ? 'tcsh' : 'fish'} alice; ${PREPARE}`);
    });
    await asAlice(hosts, 'node1', `sudo -E ${CRM} cluster init -y`);
    t.notMatch(await asAlice(hosts, 'node2', `sudo -E ${CRM} cluster join -y -c node1`), /cannot log in|not authorize/);
    await waitForNodes(hosts);
    t.equal(await hosts.run('node2', 'cd ~alice; find . -user root -type f'), './.ssh/authorized_keys\n');
  },

  async 'every form of sudo finds the logins'(t, hosts) {
    for (const host of hosts.names)
      for (const sudo of ['sudo -E', 'sudo --preserve-env=SSH_AUTH_SOCK']) {
        t.match(await asAlice(hosts, host, `${sudo} ${CRM} options show core.hosts`), /= alice@node\d$/m);
        const output = await asAlice(hosts, host, `${sudo} ${CRM} cluster run 'id -un\necho "a!b"'`);
        t.equal(output, 'INFO: [node1]\nroot\na!b\nINFO: [node2]\nroot\na!b\n');
      }
  },

  async "sudo's refusal is not taken for a stopped service"(t, hosts) {
    await hosts.run('node2', 'rm /etc/sudoers.d/alice');
    await t.rejects(asAlice(hosts, 'node1', `sudo -E ${CRM} cluster stop node2`), /alice needs sudo/);
  },
};

if (withDebianHosts(PACKAGES)) t.test('logins', (t) => runStages(t, { count: 2, packages: PACKAGES }, STAGES));
