import { createServer, type Server } from 'node:http';

/** The outlets of a network power switch, by host name. */
export interface Outlets {
  readonly names: readonly string[];
  isOn(host: string): boolean;
  /** Resolves once the host has lost power. */
  fence(host: string, action: 'off' | 'reboot'): Promise<void>;
  boot(host: string): Promise<void>;
}

export const PORT = 623;

/** `fence_power`, the agent for the switch. It needs no parameters. */
export const fenceAgent = (address: string): string => `#!/bin/sh
if [ "$1" = -o ]; then action=$2; else
  while IFS== read -r name value || [ "$name" ]; do
    case $name in action) action=$value ;; plug | port) plug=$value ;; esac
  done
fi
[ "$action" != metadata ] || exec cat <<END
<resource-agent name="fence_power" shortdesc="Power switch of the test hosts">
  <longdesc>Power switch of the test hosts</longdesc>
  <parameters>
    <parameter name="plug"><content type="string"/><shortdesc lang="en">Host name</shortdesc></parameter>
  </parameters>
  <actions>
    $(printf '<action name="%s"/>' on off reboot status list monitor metadata)
  </actions>
</resource-agent>
END
reply=$(curl -fsS --connect-timeout 10 "http://${address}:${PORT}/$action/$plug") || exit 1
echo "$reply"
[ "$reply" != OFF ] || exit 2
`;

async function operate(outlets: Outlets, action: string, host: string): Promise<string> {
  if (['list', 'monitor', 'validate-all'].includes(action)) return outlets.names.join('\n');
  if (!outlets.names.includes(host)) throw new Error(`unknown plug ${host}`);
  if (action === 'status') return outlets.isOn(host) ? 'ON' : 'OFF';
  if (action === 'on') await outlets.boot(host);
  else if (action === 'off' || action === 'reboot') await outlets.fence(host, action);
  else throw new Error(`unknown action ${action}`);
  return 'Success';
}

export class PowerSwitch {
  /** While it hangs, it accepts requests, and never performs or answers them. */
  hangs = false;
  /** Those requests: `reboot node2`. */
  readonly unanswered: string[] = [];
  private readonly server: Server;

  constructor(outlets: Outlets, address: string) {
    this.server = createServer(({ url = '' }, response) => {
      const [, action = '', host = ''] = url.split('/');
      if (this.hangs) return void this.unanswered.push(`${action} ${host}`);
      operate(outlets, action, host).then(
        (text) => response.end(text),
        (error) => response.writeHead(400).end(String(error)),
      );
    }).listen(PORT, address);
  }

  /** Closes the open connections, so that the agents that still wait fail. */
  disconnect(): void {
    this.unanswered.length = 0;
    this.server.closeAllConnections();
  }

  close(): void {
    this.server.close().closeAllConnections();
  }
}
