// Without validatorUrl, Swagger UI would send the document's address to a server of its makers.
const { document: name = "openapi.json" } = document.getElementById("page").dataset;
SwaggerUIBundle({ url: `../${name}`, dom_id: "#page", deepLinking: true, validatorUrl: null });
