import {
  ChevronDown,
  ExternalLink,
  FileCode,
  HeartPulse,
  History,
  LayoutDashboard,
  LogOut,
  type LucideIcon,
  Menu as MenuIcon,
  Network,
  Server,
  Settings,
  Siren,
  UserRound,
  WifiOff,
  Workflow,
  Zap,
} from 'lucide-preact';
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { ServerView } from '../view/session.js';
import { CommandBar } from './command.js';
import { Mark } from './mark.js';
import { Menu } from './menu.js';
import { type May, useMay } from './rights.js';
import { TABS, type Tab } from './route.js';
import { useThemeEntries } from './theme.js';

const GROUPS: Readonly<Record<string, Partial<Record<Tab, LucideIcon>>>> = {
  Monitor: { cluster: LayoutDashboard, health: HeartPulse, incidents: Siren, history: History, clusters: Network },
  Configure: { constraints: Workflow, fencing: Zap, configuration: FileCode, settings: Settings },
};

interface Props {
  /** Of the cluster. */
  readonly name: string;
  readonly user: string;
  readonly server: ServerView;
  readonly tab: Tab;
  /** Why the status may be out of date. */
  readonly warning: string | undefined;
  readonly children: ComponentChildren;
  logOut(): void;
}

/** The sidebar and the header around a view. On a phone, the sidebar is a drawer. */
export function Frame({ name, user, server, tab, warning, children, logOut }: Props) {
  const [isDrawerOpen, setDrawerOpen] = useState(false);
  const may = useMay();
  const themes = useThemeEntries();
  const close = (): void => setDrawerOpen(false);
  return (
    <div class={isDrawerOpen ? 'frame open' : 'frame'}>
      <Sidebar current={tab} may={may} close={close} />
      <button type="button" class="scrim" aria-label="Close the navigation" onClick={close} />
      <header class="bar">
        <button type="button" class="icon drawer" aria-label="Navigation" onClick={() => setDrawerOpen(true)}>
          <MenuIcon />
        </button>
        <p class="trail">
          <strong>{name}</strong>
          <span>{TABS[tab]}</span>
        </p>
        <CommandBar />
        <ServingNode server={server} />
        <Menu
          label={`Account of ${user}`}
          class="quiet user"
          heading={`Logged in as ${user}`}
          groups={[themes, [{ label: 'Log out', icon: LogOut, run: logOut }]]}
        >
          <UserRound />
          <span>{user}</span>
          <ChevronDown />
        </Menu>
      </header>
      {warning !== undefined && <Trouble warning={warning} server={server} />}
      {children}
    </div>
  );
}

/** ACLs can hide two views. */
function isOffered(tab: string, may: May): boolean {
  return (tab !== 'history' && tab !== 'incidents') || may(tab);
}

const Sidebar = ({ current, may, close }: { readonly current: Tab; readonly may: May; close(): void }) => (
  <div class="sidebar">
    <Mark />
    <nav aria-label="Main navigation">
      {Object.entries(GROUPS).map(([title, tabs]) => (
        <div key={title}>
          <p>{title}</p>
          {Object.entries(tabs)
            .filter(([tab]) => isOffered(tab, may))
            .map(([tab, Icon]) => (
              <a
                key={tab}
                href={`#/${tab}`}
                title={TABS[tab as Tab]}
                aria-current={tab === current ? 'page' : undefined}
                onClick={close}
              >
                <Icon />
                <span>{TABS[tab as Tab]}</span>
              </a>
            ))}
        </div>
      ))}
    </nav>
    <dl class="keys">
      {Object.entries({ ':': 'pcs command', '/': 'Search', Esc: 'Close the panel' }).map(([key, text]) => (
        <div key={key}>
          <dt>{text}</dt>
          <dd>
            <kbd>{key}</kbd>
          </dd>
        </div>
      ))}
    </dl>
  </div>
);

function ServingNode({ server: { name, peers } }: { readonly server: ServerView }) {
  const content = (
    <>
      <Server />
      <span class="prefix">Served by</span> <span>{name}</span>
    </>
  );
  if (peers.length === 0) return <p class="server">{content}</p>;
  return (
    <Menu
      label={`Served by ${name}`}
      class="quiet server"
      heading="The page of another node"
      groups={[peers.map(({ name, url }) => ({ label: name, href: url, icon: ExternalLink }))]}
    >
      {content}
      <ChevronDown />
    </Menu>
  );
}

const Trouble = ({ warning, server: { peers } }: { readonly warning: string; readonly server: ServerView }) => (
  <p class="trouble" role="alert">
    <WifiOff />
    <b>{warning}</b>
    {peers.length > 0 && 'Try the page of'}
    {peers.map(({ name, url }) => (
      <a key={name} href={url}>
        {name}
      </a>
    ))}
  </p>
);
