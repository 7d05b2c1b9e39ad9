// Exits with 0 if the server of this container serves clients. Asks the admin port if zoo.cfg
// opens it for plain HTTP, and otherwise sends `srvr` to a client port.
import net from 'node:net';
import { text } from 'node:stream/consumers';
import tls from 'node:tls';
import { readZooCfg } from 'quorate/node';

const { admin, client, secureClient } = readZooCfg(`${process.env.ZOO_CONF_DIR}/zoo.cfg`).config;

/** @param {{ host?: string, port: number }} listener */
function placeOf({ host = '*', port }) {
  return { host: host === '*' || /^[0.:]+$/.test(host) ? '127.0.0.1' : host, port };
}

async function isServing() {
  if (admin && (!admin.tls || admin.tls.alsoPlain)) {
    const { host, port } = placeOf(admin);
    return (await fetch(`http://${net.isIPv6(host) ? `[${host}]` : host}:${port}/ready`)).ok;
  }
  // The server's own certificate serves as the client's. It need not name the loopback address.
  const socket = client
    ? net.connect(placeOf(client))
    : tls.connect({ ...placeOf(secureClient), ...secureClient.tls, rejectUnauthorized: false });
  socket.write('srvr');
  return /^Mode: /m.test(await text(socket));
}

process.exit((await isServing()) ? 0 : 1);
