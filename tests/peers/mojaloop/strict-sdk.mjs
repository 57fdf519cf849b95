// strict-sdk.mjs FOLDER COMMAND...: runs the command with an SDK that refuses each request which the official document
// does not allow. The release on npm lets much pass that newer ones refuse. FOLDER is that of sdk.sh.
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import http from 'node:http';
import { createRequire } from 'node:module';
import { resolve } from 'node:path';

const [folder, command, ...words] = process.argv.slice(2);
const require = createRequire(resolve(folder, 'package.json'));
const document = readFileSync(resolve(folder, 'outbound.yaml'), 'utf8');
const api = await require('json-schema-ref-parser').dereference(require('js-yaml').load(document));
const ajv = new (require('ajv'))({ strict: false, validateFormats: false, allErrors: true });

const routes = Object.entries(api.paths).flatMap(([path, methods]) =>
  Object.entries(methods).map(([method, { requestBody }]) => ({
    method: method.toUpperCase(),
    path: new RegExp(`^${path.replace(/\{\w+\}/g, '[^/]+')}$`),
    schema: requestBody?.content['application/json'].schema,
  })));

function problem(method, path, text) {
  const route = routes.find((one) => one.method === method && one.path.test(path));
  if (!route) return 'there is no such path';
  if (!route.schema) return text && 'there is a body';
  route.valid ??= ajv.compile(route.schema);
  return !route.valid(JSON.parse(text)) && ajv.errorsText(route.valid.errors);
}

const sdk = new URL(process.env.MOJALOOP_SDK_URL);
const agent = new http.Agent({ keepAlive: true });
const server = http.createServer(async (request, response) => {
  let text = '';
  for await (const chunk of request) text += chunk;
  const wrong = problem(request.method, request.url, text);
  if (wrong) {
    console.error(`${request.method} ${request.url} ${text}: ${wrong}`);
    response.writeHead(400).end(JSON.stringify({ message: wrong, statusCode: 400 }));
    return;
  }
  const { method, url: path, headers } = request;
  http.request({ host: sdk.hostname, port: sdk.port, method, path, headers, agent }, (answer) => {
    response.writeHead(answer.statusCode, answer.headers);
    answer.pipe(response);
  }).on('error', () => response.destroy()).end(text);
});
server.keepAliveTimeout = 600_000; // longer than any client keeps a connection
server.listen(0, '127.0.0.1', () => {
  const env = { ...process.env, MOJALOOP_SDK_URL: `http://127.0.0.1:${server.address().port}` };
  spawn(command, words, { env, stdio: 'inherit' }).on('exit', (code) => process.exit(code ?? 1));
});
