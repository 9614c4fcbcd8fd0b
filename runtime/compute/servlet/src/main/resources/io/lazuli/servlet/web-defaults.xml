<?xml version="1.0" encoding="UTF-8"?>
<!-- Is read before the web.xml of each WAR, in the place of Jetty's own defaults. -->
<web-app xmlns="http://xmlns.jcp.org/xml/ns/javaee" version="4.0" metadata-complete="false">
  <servlet>
    <servlet-name>default</servlet-name>
    <servlet-class>org.eclipse.jetty.@ENVIRONMENT@.servlet.DefaultServlet</servlet-class>
    <init-param><param-name>dirAllowed</param-name><param-value>false</param-value></init-param>
    <init-param><param-name>etags</param-name><param-value>true</param-value></init-param>
    <init-param><param-name>welcomeServlets</param-name><param-value>exact</param-value></init-param>
  </servlet>
  <servlet-mapping><servlet-name>default</servlet-name><url-pattern>/</url-pattern></servlet-mapping>

  <servlet id="jsp">
    <servlet-name>jsp</servlet-name>
    <servlet-class>org.eclipse.jetty.@ENVIRONMENT@.jsp.JettyJspServlet</servlet-class>
    <init-param><param-name>development</param-name><param-value>false</param-value></init-param>
    <init-param><param-name>compilerSourceVM</param-name><param-value>25</param-value></init-param>
    <init-param><param-name>compilerTargetVM</param-name><param-value>25</param-value></init-param>
    <load-on-startup>0</load-on-startup>
  </servlet>
  <servlet-mapping>
    <servlet-name>jsp</servlet-name>
    <url-pattern>*.jsp</url-pattern><url-pattern>*.jspx</url-pattern><url-pattern>*.jspf</url-pattern>
    <url-pattern>*.JSP</url-pattern><url-pattern>*.JSPX</url-pattern><url-pattern>*.JSPF</url-pattern>
  </servlet-mapping>

  <session-config><session-timeout>30</session-timeout></session-config>

  <welcome-file-list>
    <welcome-file>index.html</welcome-file><welcome-file>index.htm</welcome-file><welcome-file>index.jsp</welcome-file>
  </welcome-file-list>

  <security-constraint>
    <web-resource-collection>
      <web-resource-name>No TRACE</web-resource-name><url-pattern>/</url-pattern><http-method>TRACE</http-method>
    </web-resource-collection>
    <auth-constraint/>
  </security-constraint>
  <security-constraint>
    <web-resource-collection>
      <web-resource-name>All other methods</web-resource-name>
      <url-pattern>/</url-pattern><http-method-omission>TRACE</http-method-omission>
    </web-resource-collection>
  </security-constraint>
</web-app>
