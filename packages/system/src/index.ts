export type { ApacheDirectory, ApacheDirectoryOptions, ApacheLog } from './apache/directory.js';
export { type Exported, type ExportOptions, exportApache } from './apache/export.js';
export { ApacheFileError, type ApacheFileErrorCode } from './apache/file-error.js';
export { type Imported, type ImportOptions, importApache } from './apache/import.js';
export type { Logger } from './logging/logger.js';
export type { ExaminedMachine } from './machines/examine-machine.js';
export { readMachine } from './machines/read-machine.js';
export { startMachine } from './machines/start-machine.js';
export type { MediumMachineOptions, StartMachineOptions } from './machines/start-machine-options.js';
export type { HttpPort } from './net/http/http-port.js';
export { ListenError, type ListenErrorCode } from './net/listen-error.js';
export type { ListenerCounts } from './net/listener-counts.js';
export type { PeerAddress } from './net/peers/peer-address.js';
export type { PeerSasl } from './net/peers/peer-sasl.js';
export type { PeerStreamsOptions } from './net/peers/peer-streams.js';
export type { PeerTls, QuorumTls } from './net/peers/peer-tls.js';
export { type PeerTransportOptions, peerTransport } from './net/peers/peer-transport.js';
export { type UdpPeersOptions, udpPeers } from './net/peers/udp-peers.js';
export { type WebsocketPeersOptions, websocketPeers } from './net/peers/websocket-peers.js';
export { type TcpProxy, tcpProxy } from './net/tcp-proxy.js';
export type { ClientTls } from './net/tls/client-tls.js';
export { type Acceptor, type Listener, type ListenOptions, listen } from './server/clients/listen.js';
export { type FramedListener, type FramedListenOptions, listenFramed } from './server/clients/listen-framed.js';
export { listenWebSocket, type WebsocketListenOptions } from './server/clients/listen-websocket.js';
export { acceptDigestMd5, acceptJaas, acceptKerberos, type KerberosKey } from './server/clients/sasl-acceptors.js';
export type { JavaSettings } from './server/config/java-settings.js';
export type {
  AdminConfig,
  JoinConfig,
  MetricsConfig,
  OwnTransportConfig,
  ServerAddress,
  ServerConfig,
} from './server/config/server-config.js';
export { readZooCfg, type ZooCfg, ZooCfgError } from './server/config/zoo-cfg.js';
export type { RunningStatus } from './server/monitoring/status-log.js';
export type { Mode } from './server/reports/server-report.js';
export type { RunningServer } from './server/running-server.js';
export { startServer } from './server/start-server.js';
export { formatStore } from './server/store/format-store.js';
export { type ExaminedState } from './store/examined-state.js';
export { FileDisk, type FileDiskOptions } from './store/file-disk.js';
export type { OnProgress, WorkProgress } from './store/work-progress.js';
