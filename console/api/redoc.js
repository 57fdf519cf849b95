import { init } from "./redoc.standalone.js";

document.body.style.margin = "0";
init(new URL("../openapi.json", location.href).href, { disableTelemetry: true, router: "hash" }, document.getElementById("page"));
