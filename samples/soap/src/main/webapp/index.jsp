<%@ page contentType="text/html; charset=UTF-8" import="io.lazuli.samples.soap.*" %>
<%@ taglib prefix="c" uri="jakarta.tags.core" %>
<%@ taglib prefix="fmt" uri="jakarta.tags.fmt" %>
<%
    String celsius = request.getParameter("celsius");
    if (celsius != null) {
        try {
            request.setAttribute("fahrenheit", new Temperatures().toFahrenheit(Double.parseDouble(celsius)));
        } catch (NumberFormatException e) {
            request.setAttribute("problem", "'" + celsius + "' is no number");
        } catch (TooColdException e) {
            request.setAttribute("problem", e.getMessage());
        }
    }
%>
<c:set var="visits" scope="session" value="${visits + 1}"/>
<fmt:setLocale value="en"/>
<!doctype html>
<html lang="en">
<head>
  <meta name="viewport" content="width=device-width, initial-scale=1">
  <title>Temperatures</title>
  <style>body { font: 1rem/1.5 system-ui, sans-serif; max-width: 36rem; margin: 3rem auto; padding: 0 1rem }</style>
</head>
<body>
  <h1>Temperatures</h1>
  <form>
    <label>Degrees Celsius <input name="celsius" type="number" step="any" required value="<c:out value='${param.celsius}'/>"></label>
    <button>Convert</button>
  </form>
  <c:if test="${fahrenheit != null}"><p>That is <fmt:formatNumber value="${fahrenheit}"/> degrees Fahrenheit.</p></c:if>
  <c:if test="${problem != null}"><p role="alert"><c:out value="${problem}"/></p></c:if>
  <p>Programs call the same code by SOAP. Its <a href="temperatures?wsdl">WSDL</a> tells them how.</p>
  <p>This is visit ${visits} of your session.</p>
</body>
</html>
